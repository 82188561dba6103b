import { encodeProducerSnapshot, type ProducerSnapshotEntryInput } from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, test } from "vitest";
import { UNSEEN_DISK } from "./observed.ts";
import { ReplicaInvariants } from "./replica-invariants.ts";
import { batchOf, FakeReplica, TOPIC_ID } from "./testing/fake-log.ts";

let invariants: ReplicaInvariants;
let replicas: Map<number, FakeReplica>;

const nodes = new Map([1, 2, 3].map((node) => [node, { nodeEpoch: node, fenced: false, directoryId: `d${node}` }]));
const topics = new Map([[TOPIC_ID, { topicId: TOPIC_ID, name: "t", partitions: [], configs: new Map() }]]);
const replica = (node: number) => replicas.get(node)!;
const check = (...ids: number[]) => {
  for (const node of ids) invariants.afterStep(node, [replica(node)], { nodes, topics });
};

/** Node 1 leads in epoch 1. All nodes have a, b and c on disk, and b is committed everywhere. */
beforeEach(() => {
  invariants = new ReplicaInvariants();
  replicas = new Map([1, 2, 3].map((node) => [node, new FakeReplica()]));
  check(1, 2, 3);
  for (const node of [3, 2, 1]) {
    const one = replica(node);
    if (node === 1) one.leadingEpoch = 1;
    one.fake.append(1, "a", "b", "c");
    one.durableEndOffset = 3;
    one.highWatermark = 2;
    check(node);
  }
});

/** Removes the node's replica, as of this leader epoch in its metadata. */
const removeReplica = (node: number, leaderEpoch = 2) => {
  const partition = { partition: 0, replicas: [1], isr: [1], leader: 1, leaderEpoch, partitionEpoch: 5 };
  const topic = { topicId: TOPIC_ID, name: "t", partitions: [partition], configs: new Map() };
  invariants.afterStep(node, [], { nodes, topics: new Map([[TOPIC_ID, topic]]) });
};

/** Fails and resets the node's log without the leader's knowledge. */
const failLog = (node: number) => {
  const isr = [1, 2, 3].filter((member) => member !== node);
  replicas.set(node, Object.assign(new FakeReplica(), { isr, failed: [node], partitionEpoch: 2 }));
  check(node);
};

test("an acknowledgment still counts after its sender has deleted the topic, but only for what it had on disk", () => {
  invariants.afterStep(3, [], { nodes, topics: new Map() });
  replica(1).highWatermark = 3;
  check(1);
  for (const node of [1, 2]) {
    replica(node).fake.append(1, "d");
    replica(node).durableEndOffset = 4;
    check(node);
  }
  replica(1).highWatermark = 4;
  expect(() => check(1)).toThrow("the high watermark is beyond what the ISR has on disk");
});

describe("correct replicas", () => {
  test("may be removed if enough others have the committed records, even before the leader knows", () => {
    removeReplica(3);
    replica(1).highWatermark = 3;
    check(1);
  });

  test("may all be removed but one if nothing is committed yet", () => {
    invariants = new ReplicaInvariants();
    replicas = new Map([1, 2, 3].map((node) => [node, new FakeReplica()]));
    check(1, 2, 3);
    removeReplica(3);
    removeReplica(2);
  });

  test("may count an acknowledgment from a member whose log failure the leader does not know about", () => {
    failLog(3);
    replica(1).highWatermark = 3;
    check(1);
  });

  test("pass through commits, a leader failure, truncation and new writes", () => {
    replica(1).highWatermark = 3;
    check(1);
    expect(invariants.committedEndOffset({ topicId: TOPIC_ID, partition: 0 })).toBe(3);
    replica(2).leadingEpoch = 2;
    replica(2).fake.append(2, "d");
    check(2);
    replica(3).fake.append(1, "lost");
    check(3);
    replica(3).fake.truncateTo(3, () => {});
    check(3);
  });

  test("may start leading with too small an ISR and treat deleted records as committed", () => {
    Object.assign(replica(1), { isr: [1], highWatermark: 3 });
    replica(1).fake.logStartOffset = 3;
    check(1);
  });

  test("may recover more than was durable and read their earlier records", () => {
    const [before] = [replica(3)];
    invariants.stopped([before]);
    const after = new FakeReplica();
    after.fake.batches = [...before.fake.batches];
    replicas.set(3, after);
    invariants.recovered(3, [after.fake.asLog]);
    after.fake.asLog.read({ offset: 0, bytesMax: 1e6 });
    check(3);
    after.highWatermark = 3;
    check(3);
  });
});

describe("an unclean election", () => {
  const key = { topicId: TOPIC_ID, partition: 0 };

  /** Node 3 lacks b, which is committed, and leads in epoch 2. */
  const elect = () => {
    const leader = replica(3);
    invariants.stopped([leader]);
    const after = new FakeReplica();
    after.fake.batches = leader.fake.batches.slice(0, 1);
    after.durableEndOffset = 1;
    Object.assign(after, { leaderEpoch: 2, leadingEpoch: 2, partitionEpoch: 2, isr: [3] });
    invariants.forget(3);
    invariants.recovered(3, [after.fake.asLog]);
    after.fake.asLog.read({ offset: 0, bytesMax: 1e6 });
    replicas.set(3, after);
    return after;
  };

  test("allows its leader to lack committed records, but nothing else", () => {
    elect().unclean = { requested: false, last: { leaderEpoch: 2, endOffset: 0 } };
    check(3);
    expect([0, 1, 2].map((offset) => invariants.isDiscarded(key, offset))).toEqual([false, true, false]);
    expect([invariants.committedEndOffset(key), invariants.everCommittedEndOffset(key)]).toEqual([0, 2]);
    // An earlier leader does not know about the election yet.
    replica(1).highWatermark = 3;
    check(1);
    expect(invariants.isDiscarded(key, 2)).toBe(true);
  });

  test("does not excuse a leader that was elected cleanly", () => {
    elect();
    expect(() => check(3)).toThrow("a leader lacks committed records");
  });
});

/** Restarts a replica from a disk that holds node 3's log. */
function restarted(producers: ProducerSnapshotEntryInput[], others: Record<string, Uint8Array> = {}): FakeReplica {
  const before = replica(3);
  const after = new FakeReplica();
  after.fake.batches = [
    ...before.fake.batches.slice(0, 3),
    batchOf(3, "d", 1, { producerId: 7, producerEpoch: 0, baseSequence: 4 }),
  ];
  after.producers = { bytes: encodeProducerSnapshot(producers, producers.length) };
  invariants.stopped([before]);
  const files = new Map([["00000000000000000000.log", after.fake.read({ offset: 0 })], ...Object.entries(others)]);
  const contents = (path: string) => files.get(path.slice("/data/t-0/".length))!;
  invariants.recovered(3, [after.fake.asLog], { ...UNSEEN_DISK, list: () => [...files.keys()], contents });
  return after;
}

test("corruption in the deleted prefix of a log does not affect committed records", () => {
  replica(1).highWatermark = 3;
  check(1);
  const before = replica(3);
  const after = new FakeReplica();
  after.fake.batches = [...before.fake.batches];
  after.fake.logStartOffset = 1;
  const bytes = after.fake.read({ offset: 0 });
  // The last byte of the leader epoch, which no checksum covers.
  bytes[15]! ^= 0x01;
  invariants.stopped([before]);
  invariants.recovered(3, [after.fake.asLog], {
    ...UNSEEN_DISK,
    list: () => ["00000000000000000000.log"],
    contents: () => bytes,
  });
  replicas.set(3, after);
  after.highWatermark = 3;
  check(3);
  expect(invariants.shadowOf(after.fake.asLog)).toMatchObject({ startOffset: 1, endOffset: 3 });
});

test("a log whose usual directory name was taken is compared with its own files", () => {
  const before = replica(3);
  const after = new FakeReplica();
  after.fake.batches = [...before.fake.batches];
  const log = Object.assign(after.fake.asLog, { folderName: "t-0.7" });
  invariants.stopped([before]);
  invariants.recovered(3, [log], {
    ...UNSEEN_DISK,
    list: (directory) => (directory === "/data/t-0.7" ? ["00000000000000000000.log"] : []),
    contents: () => after.fake.read({ offset: 0 }),
  });
  expect(invariants.shadowOf(log)).toMatchObject({ endOffset: log.logEndOffset });
});

test("snapshots that recovery may load are compared with the log", () => {
  const known = { producerId: 7, producerEpoch: 0, lastSequence: 4, lastOffset: 3, offsetDelta: 0, timestamp: 0 };
  const [right, wrong] = [
    encodeProducerSnapshot([known], 1),
    encodeProducerSnapshot([{ ...known, lastSequence: 5 }], 1),
  ];
  const corrupt = right.subarray(1);
  const beyond = "00000000000000000005.snapshot";
  restarted([], { "00000000000000000004.snapshot": right, "00000000000000000003.snapshot": corrupt, [beyond]: wrong });
  expect(() => restarted([], { "00000000000000000004.snapshot": wrong })).toThrow(
    "a producer snapshot does not match its log",
  );
  expect(() => restarted([], { "00000000000000000003.snapshot": right })).toThrow(
    "a producer snapshot does not match its log",
  );
});

test("a replica's producer state after a start is compared with its log", () => {
  const known = { producerId: 7, producerEpoch: 0, lastSequence: 4, lastOffset: 3, offsetDelta: 0, timestamp: 0 };
  replicas.set(3, restarted([known]));
  check(3);
  replicas.set(3, restarted([]));
  expect(() => check(3)).toThrow("producer state does not match the log");
});

test.each([true, false])("and after a truncation, if the state is loaded: %s", (knows) => {
  const known = { producerId: 7, producerEpoch: 0, lastSequence: 4, lastOffset: 3, offsetDelta: 0, timestamp: 0 };
  replicas.set(3, restarted([known]));
  check(3);
  replica(3).fake.truncateTo(3, () => {});
  if (!knows) replica(3).producers = null;
  const checked = expect(() => check(3));
  if (knows) checked.toThrow("producer state does not match the log");
  else checked.not.toThrow();
});

describe("a violation is reported if", () => {
  const raises = (rule: string, ...nodes: number[]) => expect(() => check(...nodes)).toThrow(rule);

  test("a replica with a failed log leads", () => {
    replica(2).fake.state = "offline";
    replica(2).leadingEpoch = 2;
    raises("a replica with a failed log leads", 2);
  });

  test("the metadata relies on an unrecoverable log without marking it as failed", () => {
    for (const failed of [[], [2]]) {
      invariants.stopped([replica(2)]);
      replicas.set(2, new FakeReplica());
      replica(2).fake.state = "quarantined";
      replica(2).failed = failed;
      invariants.recovered(2, [replica(2).fake.asLog]);
      if (failed.length === 0) raises("the metadata relies on an unrecoverable log", 2);
      else check(2);
    }
  });

  test("the high watermark decreases", () => {
    replica(2).highWatermark = 1;
    raises("the high watermark decreases", 2);
  });

  test("the second-to-last log is removed although two copies are required", () => {
    removeReplica(3);
    expect(() => removeReplica(2)).toThrow("a log is removed before enough replicas have its records");
  });

  test("a leader counts a replica that was removed before its epoch began", () => {
    removeReplica(3, 1);
    replica(1).highWatermark = 3;
    raises("the high watermark is beyond what the ISR has on disk", 1);
  });

  test("a log is truncated below its high watermark", () => {
    replica(2).fake.truncateTo(1, () => {});
    raises("the log ends below its high watermark", 2);
  });

  test("the log is online; a failed log may end anywhere, because recovery may have set its records aside", () => {
    replica(2).fake.truncateTo(1, () => {});
    replica(2).fake.state = "quarantined";
    expect(() => check(2)).not.toThrow();
  });

  test("the high watermark covers records that an ISR member does not have on disk", () => {
    for (const node of [1, 3]) {
      replica(node).fake.append(1, "d");
      replica(node).durableEndOffset = 4;
      check(node);
    }
    replica(1).highWatermark = 4;
    raises("the high watermark is beyond what the ISR has on disk", 1);
  });

  test("the high watermark covers records that a member with a failed log never had", () => {
    for (const node of [1, 2]) {
      replica(node).fake.append(1, "d");
      replica(node).durableEndOffset = 4;
      check(node);
    }
    failLog(3);
    replica(1).highWatermark = 4;
    raises("the high watermark is beyond what the ISR has on disk", 1);
  });

  test("the high watermark advances below min.insync.replicas", () => {
    replica(1).isr = [1];
    check(1);
    replica(1).highWatermark = 3;
    raises("the high watermark advances below min.insync.replicas", 1);
  });

  test("an eligible leader replica lacks committed records", () => {
    const shrink = (partitionEpoch: number) => Object.assign(replica(1), { isr: [1], elr: [3], partitionEpoch });
    shrink(2);
    check(1);
    for (const node of [1, 2]) {
      replica(node).fake.append(1, "d");
      replica(node).durableEndOffset = 4;
      check(node);
    }
    Object.assign(replica(1), { isr: [1, 2], elr: [], partitionEpoch: 3 });
    check(1);
    replica(1).highWatermark = 4;
    check(1);
    shrink(4);
    raises("an eligible leader replica lacks committed records", 1);
  });

  test("a modified directory is checked by its recovered contents before its replicas are observed", () => {
    const comeBackWith = (recordCount: number) => {
      const after = new FakeReplica();
      after.fake.batches = replica(3).fake.batches.slice(0, recordCount);
      invariants.stopped([replica(3)]);
      invariants.forget(3);
      invariants.recovered(3, [after.fake.asLog]);
    };
    comeBackWith(2);
    Object.assign(replica(1), { isr: [1], elr: [3], partitionEpoch: 2 });
    check(1);
    comeBackWith(1);
    Object.assign(replica(1), { isr: [1, 2], partitionEpoch: 3 });
    raises("an eligible leader replica lacks committed records", 1);
  });

  test("a replica joins the ISR without all committed records", () => {
    replica(1).isr = [1, 2];
    check(1);
    for (const node of [1, 2]) {
      replica(node).fake.append(1, "d");
      replica(node).durableEndOffset = 4;
      check(node);
    }
    replica(1).highWatermark = 4;
    check(1);
    replica(1).isr = [1, 2, 3];
    raises("a replica joins the ISR without all committed records", 1);
  });

  test("the disk is intact; acknowledgments from a lost disk still count while they are in flight", () => {
    replica(1).isr = [1, 2, 3];
    check(1);
    for (const node of [1, 2]) {
      replica(node).fake.append(1, "d");
      replica(node).durableEndOffset = 4;
      check(node);
    }
    invariants.forget(3, "d3");
    replica(1).highWatermark = 4;
    check(1);
    expect(invariants.committedEndOffset({ topicId: TOPIC_ID, partition: 0 })).toBe(4);
  });

  test("the member is re-registered; until then its lost disk is ignored because it cannot lead", () => {
    replica(1).isr = [1, 2];
    check(1);
    invariants.forget(3, "d3");
    replica(1).isr = [1, 2, 3];
    check(1);
    replica(1).isr = [1, 2];
    check(1);
    invariants.forget(3, "of another life");
    nodes.set(3, { nodeEpoch: 4, fenced: false, directoryId: "another" });
    replica(1).isr = [1, 2, 3];
    raises("a replica joins the ISR without all committed records", 1);
    nodes.set(3, { nodeEpoch: 3, fenced: false, directoryId: "d3" });
  });

  test("two nodes lead in one epoch", () => {
    replica(2).leadingEpoch = 1;
    raises("two leaders in a leader epoch", 2);
  });

  test("a current leader lacks records, but not a deposed one that learns of its election late", () => {
    replica(1).highWatermark = 3;
    replica(1).leadingEpoch = 3;
    check(1);
    replica(2).fake.truncateTo(2, () => {});
    replica(2).leadingEpoch = 2;
    expect(() => check(2)).not.toThrow();
  });

  test("a new leader lacks committed records or has different ones", () => {
    replica(1).highWatermark = 3;
    check(1);
    replica(2).fake.truncateTo(2, () => {});
    replica(2).leadingEpoch = 2;
    raises("a leader lacks committed records", 2);
    replica(3).fake.truncateTo(2, () => {});
    replica(3).fake.append(1, "other");
    replica(3).leadingEpoch = 3;
    raises("a leader lacks committed records", 3);
  });

  test("a replica commits different records than other replicas did", () => {
    replica(1).highWatermark = 3;
    check(1);
    replica(2).fake.truncateTo(2, () => {});
    replica(2).fake.append(1, "other");
    check(2);
    replica(2).highWatermark = 3;
    raises("committed records change", 2);
  });

  test("durable records are missing after a restart", () => {
    invariants.stopped([replica(2)]);
    const after = new FakeReplica();
    after.fake.batches = replica(2).fake.batches.slice(0, 2);
    expect(() => invariants.recovered(2, [after.fake.asLog])).toThrow("recovery loses durable records");
    invariants.forget(2);
    invariants.recovered(2, [after.fake.asLog]);
  });

  test("a read returns what was not appended", () => {
    replica(2).fake.batches[1] = batchOf(1, "corruptByte");
    replica(2).replica.log.read({ offset: 0, bytesMax: 1e6 });
    raises("a read returns what was not appended", 2);
  });

  test("a read returns an altered record with its original checksum", () => {
    const batch = replica(2).fake.batches[1]!;
    batch[batch.length - 2]! ^= 1;
    replica(2).replica.log.read({ offset: 0, bytesMax: 1e6 });
    raises("a read returns what was not appended", 2);
  });

  test("a leader appends a batch twice, although it has deleted the first copy", () => {
    const { fake } = replica(1);
    const append = () => {
      const bytes = batchOf(fake.logEndOffset, "d", 1, { producerId: 7, producerEpoch: 0, baseSequence: 0 });
      fake.appendAsLeader([{ bytes }], () => {});
    };
    append();
    check(1);
    fake.deleteBefore(4, () => {});
    append();
    raises("a leader appends a batch twice", 1);
  });

  test("a follower stores an altered batch", () => {
    const batch = batchOf(3, "d");
    batch[batch.length - 2]! ^= 1;
    replica(2).fake.appendAsFollower(batch, () => {});
    raises("a follower stores an altered batch", 2);
  });
});
