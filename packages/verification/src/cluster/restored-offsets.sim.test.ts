/** Where the log of a restored topic continues, and what consumers of the replaced one find. */
import { listPoints } from "@chronik/backup";
import { deleteRecords, errorCodes, fetch, offsetForLeaderEpoch, readBatches } from "@chronik/kafka-protocol";
import { describeOffsetGaps, discardDeletedTopics } from "@chronik/kafka-protocol/internal";
import { expect, it } from "vitest";
import { consumeValues } from "../../../broker/src/testing/text-records.ts";
import { BackedUpCluster } from "./testing/backed-up-cluster.ts";

const TOPIC = "orders";
const TIERED = { "remote.storage.enable": "true", "local.retention.bytes": "0", "segment.ms": "1" };

/** Starts a cluster whose topic has two good records at `atMs`, and three bad ones from a later leader. */
function setup(configs: Record<string, string> = {}) {
  const rig = new BackedUpCluster({ ageMsMax: 3000 }, { broker: { retentionCheckIntervalMs: 500 } });
  const { world, client } = rig;
  rig.create(TOPIC, [1, 2, 3], configs);
  client.produceAcked(TOPIC, ["good", "good"]);
  world.queue.runFor(5000);
  rig.storePoint();
  const atMs = rig.read(listPoints).at(-1)!.timeMs;
  const failOver = () => {
    world.cluster.machine(client.leader(TOPIC, 0)!).kill();
    world.queue.runFor(3000);
    world.startAll();
    world.queue.runFor(3000);
  };
  failOver();
  client.produceAcked(TOPIC, ["bad", "bad", "bad"]);
  const partition = (name = TOPIC) => rig.image.topics.get(rig.image.topicIdByName.get(name)!)!.partitions[0]!;
  const send: Parameters<typeof consumeValues>[0] = (body, version) =>
    client.request(partition().leader, fetch, { ...body, maxWaitMs: 500, minBytes: 1 }, { version });
  return {
    rig,
    atMs,
    failOver,
    partition,
    /** Returns the offset of the new record. */
    write: (value: string, name = TOPIC) => client.produce(name, [value])!.baseOffset,
    readFrom: (offset: number) => consumeValues(send, TOPIC, offset),
    fetchAt: (fetchOffset: number) =>
      send({ topics: [{ topic: TOPIC, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1000 }] }] }, 12)!
        .responses[0]!.partitions[0]!,
    epochEnd(leaderEpoch: number) {
      const topics = [{ topic: TOPIC, partitions: [{ partition: 0, leaderEpoch }] }];
      return client.request(partition().leader, offsetForLeaderEpoch, { replicaId: -1, topics })!.topics[0]!
        .partitions[0]!;
    },
    gaps: (name = TOPIC) => client.request(rig.node, describeOffsetGaps, { topics: [{ name }] })!.topics[0]!.gaps,
  };
}

it.each([{}, TIERED])(
  "an earlier state continues after the offsets and epochs of the topic that it replaces: %j",
  (configs) => {
    const { rig, atMs, failOver, partition, write, readFrom, epochEnd, gaps } = setup(configs);
    const { leaderEpoch } = partition();
    rig.delete(TOPIC);
    expect(rig.restore(TOPIC, { atMs }).warnings).toContainEqual(expect.stringContaining("a gap of up to 3"));
    expect([write("new"), gaps()]).toEqual([5, [{ partition: 0, firstOffset: 2, endOffset: 5 }]]);
    expect(partition().leaderEpoch).toBeGreaterThan(leaderEpoch);
    for (const _ of ["before a failover", "after it"]) {
      expect([0, 2, 4, 5].map(readFrom)).toEqual([["good", "good", "new"], ["new"], ["new"], ["new"]]);
      for (const epoch of [0, leaderEpoch]) expect(epochEnd(epoch)).toMatchObject({ leaderEpoch: epoch, endOffset: 5 });
      failOver();
    }
  },
);

it("undoing a deletion leaves no gap, and neither does a copy", () => {
  const { rig, atMs, write, gaps } = setup();
  rig.restore(TOPIC, { atMs, name: "copy" });
  rig.delete(TOPIC);
  rig.restore(TOPIC);
  expect([write("new"), gaps(), write("new", "copy"), gaps("copy")]).toEqual([5, [], 2, []]);
});

it("a copy skips the offsets of a deleted topic whose name it takes", () => {
  const { rig, atMs, write } = setup();
  rig.restore(TOPIC, { atMs, name: "copy" });
  rig.delete(TOPIC);
  rig.storePoint();
  rig.restore("copy", { name: TOPIC });
  expect(write("new")).toBe(5);
});

it("a topic continues after a longer one that a client has re-created", () => {
  const { rig, write } = setup();
  const topicId = rig.image.topicIdByName.get(TOPIC)!;
  rig.delete(TOPIC);
  const atMs = rig.image.deletedTopics!.get(topicId)!.deleted!.timeMs;
  rig.create(TOPIC);
  rig.client.produceAcked(TOPIC, [..."12345678"]);
  rig.delete(TOPIC);
  rig.restore(TOPIC, { atMs });
  expect(write("new")).toBe(8);
});

it("a discarded topic is replaced with a margin, which a later restore of the new topic keeps", () => {
  const { rig, atMs, failOver, write, readFrom, gaps } = setup();
  const topicIds = [rig.image.topicIdByName.get(TOPIC)!];
  rig.isStoreDown = true;
  rig.delete(TOPIC);
  expect(rig.client.request(rig.node, discardDeletedTopics, { topicIds })!.discarded).toHaveLength(1);
  rig.isStoreDown = false;
  rig.storePoint();
  rig.restore(TOPIC, { atMs });
  const offset = write("new");
  expect(offset).toBeGreaterThan(1_000_000_000);
  failOver();
  const before = gaps();
  rig.delete(TOPIC);
  expect(rig.restore(TOPIC).offsets).toBe(3);
  expect([write("newer"), gaps(), readFrom(4)]).toEqual([offset + 1, before, ["new", "newer"]]);
});

it("a position in a gap stays valid once the gap is deleted, unless later records are too", () => {
  const { rig, atMs, partition, write, fetchAt } = setup();
  rig.delete(TOPIC);
  rig.restore(TOPIC, { atMs });
  write("new");
  const trim = (offset: number) => {
    const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, offset }] }];
    rig.client.request(partition().leader, deleteRecords, { topics, timeoutMs: 5000 });
  };
  trim(5);
  const headers = Array.from(readBatches(fetchAt(2).records!), ({ header }) => header);
  expect(headers).toMatchObject([{ baseOffset: 4, lastOffsetDelta: 0, recordsCount: 1 }]);
  expect([fetchAt(1).errorCode, fetchAt(5).errorCode]).toEqual([errorCodes.OFFSET_OUT_OF_RANGE, errorCodes.NONE]);
  trim(6);
  expect(fetchAt(5).errorCode).toBe(errorCodes.OFFSET_OUT_OF_RANGE);
});
