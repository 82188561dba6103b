import { createTopics, errorCodes, type FetchRequestInput, fetch, readBatches } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";
const LEADER = 1;
const FOLLOWER = 2;
/** The rack that contains only the follower. */
const RACK = "rack 2";
const VERSION = 12;

type ReplicaSelector = "leader" | "rackAware";

/** Starts three nodes in three racks. The first leads a partition with one record. */
function setup(replicaSelector: ReplicaSelector = "rackAware") {
  const world = new TestCluster({ seed: 3, knobs: { rackCount: 3, broker: { replicaSelector } } });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [{ partitionIndex: 0, brokerIds: [LEADER, FOLLOWER, 3] }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments }];
  client.request(LEADER, createTopics, { topics, timeoutMs: 5000 });
  client.produceAcked(TOPIC, ["a"]);
  world.until(() => world.replica(FOLLOWER, TOPIC)?.highWatermark === 1);

  const body = (partition: object, options: Partial<FetchRequestInput>): FetchRequestInput => {
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1000, ...partition }];
    return { maxWaitMs: 0, minBytes: 1, rackId: RACK, topics: [{ topic: TOPIC, partitions }], ...options };
  };
  const send = (node: number, partition: object = {}, options: Partial<FetchRequestInput> = {}, version = VERSION) =>
    client.send(node, fetch, body(partition, options), { version });
  /** Returns a node's fetch response for the partition. */
  const fetchFrom = (...args: Parameters<typeof send>) => {
    const pending = send(...args);
    world.until(() => pending.settled);
    const { errorCode, preferredReadReplica, records } = pending.response!.responses[0]!.partitions[0]!;
    return { errorCode, preferredReadReplica, count: [...readBatches(records ?? new Uint8Array(0))].length };
  };
  return { world, client, send, fetchFrom };
}

const served = { errorCode: errorCodes.NONE, preferredReadReplica: -1, count: 1 };
const sent = { errorCode: errorCodes.NONE, preferredReadReplica: FOLLOWER, count: 0 };

describe("a leader", () => {
  it("immediately redirects a consumer to the follower in its rack", () => {
    const { fetchFrom } = setup();
    expect(fetchFrom(LEADER)).toEqual(sent);
    expect(fetchFrom(LEADER, { fetchOffset: 1 }, { maxWaitMs: 20_000 })).toEqual(sent);
  });

  it("serves all other consumers itself", () => {
    const { fetchFrom } = setup();
    expect(fetchFrom(LEADER, {}, { rackId: "" })).toEqual(served);
    expect(fetchFrom(LEADER, {}, { rackId: "rack 1" })).toEqual(served);
    expect(fetchFrom(LEADER, {}, { rackId: "elsewhere" })).toEqual(served);
    expect(fetchFrom(LEADER, {}, { rackId: "" }, 10)).toEqual(served);
    expect(fetchFrom(LEADER, { fetchOffset: 2 }).errorCode).toBe(errorCodes.OFFSET_OUT_OF_RANGE);
  });

  it("serves the consumer itself without replica.selector.class, or while the follower is down", () => {
    expect(setup("leader").fetchFrom(LEADER)).toEqual(served);
    const { world, fetchFrom } = setup();
    world.cluster.machine(FOLLOWER).kill();
    world.until(() => !world.isr(TOPIC, LEADER).includes(FOLLOWER));
    expect(fetchFrom(LEADER)).toEqual(served);
    world.cluster.machine(FOLLOWER).start();
    world.until(() => world.isr(TOPIC, LEADER).includes(FOLLOWER));
    expect(fetchFrom(LEADER)).toEqual(sent);
  });
});

describe("a follower", () => {
  it("serves a consumer that specifies its rack and rejects others", () => {
    const { fetchFrom } = setup();
    expect(fetchFrom(FOLLOWER)).toEqual(served);
    const rejected = { ...served, errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, count: 0 };
    expect(fetchFrom(FOLLOWER, {}, { rackId: "" })).toEqual(rejected);
    expect(fetchFrom(FOLLOWER, { fetchOffset: 2 }).errorCode).toBe(errorCodes.OFFSET_OUT_OF_RANGE);
    expect(fetchFrom(FOLLOWER, { currentLeaderEpoch: 7 }).errorCode).toBe(errorCodes.UNKNOWN_LEADER_EPOCH);
  });

  it("holds a fetch until it learns that more records are committed", () => {
    const { world, client, send } = setup();
    const waiting = send(FOLLOWER, { fetchOffset: 1 }, { maxWaitMs: 20_000 });
    world.queue.runFor(1000);
    expect(waiting.settled).toBe(false);
    client.produceAcked(TOPIC, ["b"]);
    world.until(() => waiting.settled, 1000);
    expect(waiting.response!.responses[0]!.partitions[0]).toMatchObject({ errorCode: 0, highWatermark: 2 });
  });

  it("notifies a waiting consumer of a new leader", () => {
    const { world, send } = setup();
    const waiting = send(FOLLOWER, { fetchOffset: 1, currentLeaderEpoch: 0 }, { maxWaitMs: 20_000 });
    world.queue.runFor(100);
    world.cluster.machine(LEADER).kill();
    world.until(() => waiting.settled, 10_000);
    expect(waiting.response!.responses[0]!.partitions[0]!.errorCode).toBe(errorCodes.FENCED_LEADER_EPOCH);
  });
});
