import {
  createTopics,
  errorCodes,
  type FetchRequestInput,
  fetch,
  listOffsets,
  readBatches,
} from "@chronik/kafka-protocol";
import { hostOf, split } from "@chronik/simulator/internal";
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
  const configs = [{ name: "leader.only.acks.enable", value: "true" }];
  const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs }];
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

const rejected = { errorCode: errorCodes.NOT_LEADER_OR_FOLLOWER, preferredReadReplica: -1, count: 0 };
const NO_RACK = { rackId: "" };
const DEBUGGING = { replicaId: -2 };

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
  it("serves consumers from version 11 on, with or without a rack", () => {
    const { fetchFrom } = setup("leader");
    expect(fetchFrom(FOLLOWER)).toEqual(served);
    expect(fetchFrom(FOLLOWER, {}, NO_RACK, 11)).toEqual(served);
    expect(fetchFrom(FOLLOWER, {}, NO_RACK, 10)).toEqual(rejected);
    expect(fetchFrom(FOLLOWER, {}, { ...NO_RACK, ...DEBUGGING }, 10)).toEqual(rejected);
    expect(fetchFrom(FOLLOWER, { currentLeaderEpoch: 7 }).errorCode).toBe(errorCodes.UNKNOWN_LEADER_EPOCH);
  });

  it("sends a consumer to the leader instead of making it reset or rewind", () => {
    const { world, send, fetchFrom } = setup();
    expect(fetchFrom(FOLLOWER, { fetchOffset: 1, lastFetchedEpoch: 3 })).toEqual(rejected);
    const pending = send(FOLLOWER, { fetchOffset: 2 });
    world.until(() => pending.settled);
    const expected = { errorCode: rejected.errorCode, currentLeader: { leaderId: LEADER } };
    expect(pending.response!.responses[0]!.partitions[0]).toMatchObject(expected);
    expect(fetchFrom(FOLLOWER, { fetchOffset: 2 }, DEBUGGING).errorCode).toBe(errorCodes.OFFSET_OUT_OF_RANGE);
  });

  it("serves only committed records, and reports its log end only to the replica id -2", () => {
    const { world, client, fetchFrom } = setup();
    world.network.block(split([hostOf(3)], [LEADER, FOLLOWER].map(hostOf)));
    client.produce(TOPIC, ["b"], { acks: 1, node: LEADER });
    world.until(() => world.replica(FOLLOWER, TOPIC)?.logEndOffset === 2);
    expect([fetchFrom(FOLLOWER), fetchFrom(FOLLOWER, {}, DEBUGGING)]).toEqual([served, served]);
    const offsetOf = (node: number, replicaId: number, timestamp = -1) => {
      const topics = [{ name: TOPIC, partitions: [{ partitionIndex: 0, timestamp }] }];
      const { errorCode, offset } = client.request(node, listOffsets, { replicaId, topics })!.topics[0]!.partitions[0]!;
      return errorCode === errorCodes.NONE ? offset : { errorCode };
    };
    expect([offsetOf(LEADER, -1), offsetOf(LEADER, -2), offsetOf(FOLLOWER, -2)]).toEqual([1, 2, 2]);
    expect([offsetOf(FOLLOWER, -2, -2), offsetOf(FOLLOWER, -2, 0)]).toEqual([0, 0]);
    expect(offsetOf(FOLLOWER, -1)).toEqual({ errorCode: rejected.errorCode });
  });

  it("rejects consumers while it is cut off, also in an idle fetch session", () => {
    const { world, client, fetchFrom } = setup();
    const fetchInSession = client.connect(FOLLOWER, fetch, VERSION);
    const topics = [{ topic: TOPIC, partitions: [{ partition: 0, fetchOffset: 1, partitionMaxBytes: 1000 }] }];
    const { sessionId } = fetchInSession({ maxWaitMs: 0, sessionEpoch: 0, topics });
    expect(fetchInSession({ maxWaitMs: 0, sessionId, sessionEpoch: 1 })).toMatchObject({ errorCode: 0, responses: [] });
    const heal = world.network.block(split([hostOf(FOLLOWER)], [LEADER, 3].map(hostOf)));
    world.queue.runFor(4000);
    expect(world.isr(TOPIC, FOLLOWER)).toContain(FOLLOWER);
    const { responses } = fetchInSession({ maxWaitMs: 0, sessionId, sessionEpoch: 2 });
    expect(responses[0]!.partitions[0]!.errorCode).toBe(rejected.errorCode);
    expect([fetchFrom(FOLLOWER), fetchFrom(FOLLOWER, {}, DEBUGGING)]).toEqual([rejected, served]);
    heal();
    world.eventually(() => fetchFrom(FOLLOWER).count === 1);
  });

  it("rejects consumers while it is out of sync", () => {
    const { world, client, fetchFrom } = setup();
    world.cluster.machine(FOLLOWER).kill();
    client.produceAcked(TOPIC, ["b"]);
    world.network.block(split([hostOf(FOLLOWER)], [hostOf(LEADER)]));
    world.cluster.machine(FOLLOWER).start();
    world.until(() => world.cluster.readyNodes.includes(FOLLOWER));
    expect([fetchFrom(FOLLOWER), fetchFrom(FOLLOWER, { fetchOffset: 2 })]).toEqual([rejected, rejected]);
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
