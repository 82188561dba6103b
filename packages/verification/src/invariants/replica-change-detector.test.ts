import { beforeEach, expect, test } from "vitest";
import { LogShadow } from "./log-shadow.ts";
import { ReplicaChangeDetector } from "./replica-change-detector.ts";
import { FakeReplica } from "./testing/fake-log.ts";

let replica: FakeReplica;
let replicas: readonly FakeReplica[];
let detector: ReplicaChangeDetector;

beforeEach(() => {
  replica = new FakeReplica();
  replicas = [replica];
  const shadow = LogShadow.of(replica.fake.asLog);
  detector = new ReplicaChangeDetector(() => shadow);
  detector.note(1, replicas);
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
    expect(detector.isSame(1, replicas)).toBe(true);
    change();
    expect(detector.isSame(1, replicas)).toBe(false);
    detector.note(1, replicas);
  }
});

test("replicas of another node or incarnation count as changed", () => {
  expect(detector.isSame(2, replicas)).toBe(false);
  expect(detector.isSame(1, [replica])).toBe(false);
  detector.forget(1);
  expect(detector.isSame(1, replicas)).toBe(false);
});
