import { beforeEach, describe, expect, test } from "vitest";
import { DeletionInvariants } from "./deletion-invariants.ts";
import { LogShadow } from "./log-shadow.ts";
import { FakeReplica, TOPIC_ID } from "./testing/fake-log.ts";

const KEY = { topicId: TOPIC_ID, partition: 0 };
const FOREVER = { ageMs: Number.POSITIVE_INFINITY, sizeBytes: Number.POSITIVE_INFINITY };

let invariants: DeletionInvariants;
let leader: FakeReplica;
let follower: FakeReplica;
const time = { nowMs: 0 };

const check = () => {
  for (const [index, replica] of [leader, follower].entries()) {
    invariants.afterStep(index + 1, [replica]);
  }
};
const deleteBefore = (replica: FakeReplica, offset: number) => {
  replica.fake.deleteBefore(offset, () => {});
  check();
};

/** Both replicas have four records with timestamp 0, three of which are committed. */
beforeEach(() => {
  const shadows = new Map<unknown, LogShadow>();
  invariants = new DeletionInvariants((log) => shadows.get(log), time);
  [leader, follower] = [new FakeReplica(), new FakeReplica()];
  time.nowMs = 0;
  for (const replica of [leader, follower]) {
    shadows.set(replica.fake, LogShadow.of(replica.fake.asLog));
    replica.fake.append(1, "a", "b", "c", "d");
    replica.highWatermark = 3;
    replica.config.retention = { ...FOREVER, ageMs: 1000 };
  }
  leader.leadingEpoch = 1;
  check();
});

describe("deletions are allowed", () => {
  test("by time retention, with a lagging follower", () => {
    time.nowMs = 1001;
    deleteBefore(leader, 2);
    deleteBefore(follower, 2);
    expect(invariants.startOffset(KEY)).toBe(2);
  });

  test("by size retention", () => {
    const [batch] = leader.fake.batches;
    leader.config.retention = { ...FOREVER, sizeBytes: 2 * batch!.length };
    deleteBefore(leader, 2);
  });

  test("by a tiered start that a follower applies first, which is checked when the leader applies it", () => {
    [leader.tieredStartOffset, follower.tieredStartOffset] = [0, 0];
    deleteBefore(leader, 3);
    deleteBefore(follower, 3);
    follower.tieredStartOffset = 2;
    check();
    expect(invariants.startOffset(KEY)).toBe(2);
    leader.tieredStartOffset = 2;
    expect(check).toThrow("retained records are deleted");
  });

  test("by tiering on a follower that does not know the tiered start yet", () => {
    Object.assign(follower.config, { localRetention: FOREVER });
    leader.tieredStartOffset = 0;
    deleteBefore(leader, 2);
    deleteBefore(follower, 2);
    expect(invariants.startOffset(KEY)).toBe(0);
  });

  test("on a client's request, if the next leader knows about them", () => {
    invariants.requested(KEY, 3);
    deleteBefore(leader, 3);
    deleteBefore(follower, 3);
    invariants.promised(KEY, 3);
    follower.leadingEpoch = 2;
    check();
  });

  test("even if a deposed leader that learns of its election late does not know about them", () => {
    leader.leadingEpoch = 3;
    invariants.requested(KEY, 3);
    deleteBefore(leader, 3);
    invariants.promised(KEY, 3);
    follower.leadingEpoch = 2;
    check();
  });
});

describe("a violation is reported if", () => {
  test("uncommitted records are deleted", () => {
    invariants.requested(KEY, 4);
    expect(() => deleteBefore(leader, 4)).toThrow("uncommitted records are deleted");
  });

  test.each([
    ["they are within the retention time", { ...FOREVER, ageMs: 1000 }],
    ["they are within the retention size", { ...FOREVER, sizeBytes: 1000 }],
    ["the topic has unlimited retention", null],
  ])("records are deleted although %s", (_, retention) => {
    time.nowMs = 500;
    leader.config.retention = retention;
    expect(() => deleteBefore(leader, 1)).toThrow("retained records are deleted");
  });

  test("records with an old timestamp are deleted soon after their arrival", () => {
    time.nowMs = 5000;
    leader.fake.append(1, "e");
    leader.highWatermark = 5;
    deleteBefore(leader, 4);
    expect(() => deleteBefore(leader, 5)).toThrow("offset 4 arrived 0 ms ago");
  });

  test("more records are deleted than requested", () => {
    invariants.requested(KEY, 1);
    expect(() => deleteBefore(leader, 2)).toThrow("retained records are deleted");
  });

  test("a follower deletes records that its leader still has", () => {
    time.nowMs = 2000;
    expect(() => deleteBefore(follower, 1)).toThrow("a follower deletes records before its leader");
  });

  test("a follower tiers records that its leader still has", () => {
    [leader.tieredStartOffset, follower.tieredStartOffset] = [0, 0];
    expect(() => deleteBefore(follower, 1)).toThrow("a follower deletes records before its leader");
  });

  test("a leader has records whose deletion was acknowledged", () => {
    invariants.requested(KEY, 3);
    deleteBefore(leader, 3);
    invariants.promised(KEY, 3);
    follower.leadingEpoch = 2;
    expect(check).toThrow("deleted records reappear");
  });
});
