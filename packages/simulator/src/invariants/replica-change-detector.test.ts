import { beforeEach, expect, test } from "vitest";
import { LogShadow } from "./log-shadow.ts";
import { ReplicaChangeDetector } from "./replica-change-detector.ts";
import { FakeReplica } from "./testing/fake-log.ts";

let replica: FakeReplica;
let replicas: readonly FakeReplica[];
let glance: ReplicaChangeDetector;

beforeEach(() => {
  replica = new FakeReplica();
  replicas = [replica];
  const shadow = LogShadow.of(replica.fake.asLog);
  glance = new ReplicaChangeDetector(() => shadow);
  glance.note(1, replicas);
});

test("replicas count as unchanged until a field that the invariants check changes", () => {
  const changes: (() => void)[] = [
    () => replica.fake.append(1, "a"),
    () => replica.highWatermark++,
    () => replica.durableEndOffset++,
    () => (replica.leadingEpoch = 3),
    () => (replica.isr = [1]),
    () => replica.fake.deleteBefore(1, () => {}),
  ];
  for (const change of changes) {
    expect(glance.isSame(1, replicas)).toBe(true);
    change();
    expect(glance.isSame(1, replicas)).toBe(false);
    glance.note(1, replicas);
  }
});

test("replicas of another node or incarnation count as changed", () => {
  expect(glance.isSame(2, replicas)).toBe(false);
  expect(glance.isSame(1, [replica])).toBe(false);
  glance.forget(1);
  expect(glance.isSame(1, replicas)).toBe(false);
});
