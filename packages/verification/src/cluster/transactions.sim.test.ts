import {
  createTopics,
  encodeBatch,
  endTxn,
  errorCodes,
  findCoordinator,
  initProducerId,
  listOffsets,
  produce,
} from "@chronik/kafka-protocol";
import { seeds } from "@chronik/testkit/test-size";
import { expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const NODES = [1, 2, 3];
const READ_COMMITTED = 1;

/** Starts three nodes that each lead one partition of `t`, and a transactional producer. */
function setup(seed: number) {
  const world = new TestCluster({ seed });
  world.startAll();
  const client = new TestClient(world);
  const assignments = [
    { partitionIndex: 0, brokerIds: [1, 2, 3] },
    { partitionIndex: 1, brokerIds: [2, 3, 1] },
    { partitionIndex: 2, brokerIds: [3, 1, 2] },
  ];
  const topics = [{ name: "t", numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
  const made = client.request(1, createTopics, { topics, timeoutMs: 5000, validateOnly: false });
  expect(made?.topics[0]?.errorCode).toBe(errorCodes.NONE);
  const producer = { transactionalId: "x", producerId: -1, producerEpoch: -1 };
  const coordinator = () => {
    const request = { keyType: 1, coordinatorKeys: [producer.transactionalId] };
    return (
      client.request(world.cluster.readyNodes[0]!, findCoordinator, request, { withinMs: 5000 })?.coordinators[0]
        ?.nodeId ?? -1
    );
  };
  const begin = () =>
    world.eventually(() => {
      const node = coordinator();
      if (node < 0) return false;
      const { transactionalId } = producer;
      const request = { transactionalId, transactionTimeoutMs: 60_000 };
      const response = client.request(node, initProducerId, request, { version: 4, withinMs: 5000 });
      if (response?.errorCode !== errorCodes.NONE) return false;
      Object.assign(producer, { producerId: response.producerId, producerEpoch: response.producerEpoch });
      return true;
    });
  /**
   * Writes one record to each partition, retrying until it is accepted. The leaders add the partitions to the
   * transaction.
   */
  const write = () => {
    const { transactionalId, producerId, producerEpoch } = producer;
    const record = { timestamp: 1000, key: null, value: new Uint8Array(3) };
    const batch = { records: [record], producerId, producerEpoch, baseSequence: 0, transactional: true };
    for (const index of [0, 1, 2]) {
      const partitionData = [{ index, records: encodeBatch(batch) }];
      const body = { transactionalId, acks: -1, timeoutMs: 5000, topicData: [{ name: "t", partitionData }] };
      world.eventually(() => {
        const leader = client.leader("t", index);
        if (leader === undefined) return false;
        const response = client.request(leader, produce, body, { version: 12, withinMs: 5000 });
        return response?.responses[0]?.partitionResponses[0]?.errorCode === errorCodes.NONE;
      });
    }
  };
  const end = () =>
    world.eventually(() => {
      const { transactionalId, producerId, producerEpoch } = producer;
      const request = { transactionalId, producerId, producerEpoch, committed: true };
      const response = client.request(coordinator(), endTxn, request, { version: 5, withinMs: 5000 });
      return response?.errorCode === errorCodes.NONE;
    });
  /** Returns the last stable offset of each partition. */
  const stableOffsets = () =>
    [0, 1, 2].map((partitionIndex) => {
      const leader = client.leader("t", partitionIndex);
      if (leader === undefined) return undefined;
      const topics = [{ name: "t", partitions: [{ partitionIndex, timestamp: -1 }] }];
      const request = { replicaId: -1, isolationLevel: READ_COMMITTED, topics };
      return client.request(leader, listOffsets, request, { version: 7, withinMs: 5000 })?.topics[0]?.partitions[0]
        ?.offset;
    });
  return { world, client, coordinator, begin, write, end, stableOffsets };
}

it.each(seeds(2))(
  "leaders on all nodes add their partitions to a transaction and receive its markers: seed %i",
  (seed) => {
    const { begin, write, end, stableOffsets, world } = setup(seed);
    begin();
    write();
    expect(stableOffsets()).toEqual([0, 0, 0]);
    end();
    world.eventually(() => stableOffsets().every((offset) => offset === 2), 2000);
  },
);

it.each(NODES)("a transaction ends in each partition even if node %i dies before it receives the marker", (victim) => {
  const { begin, write, end, stableOffsets, world } = setup(10 + victim);
  begin();
  write();
  world.cluster.machine(victim).kill();
  end();
  world.eventually(() => stableOffsets().every((offset) => offset === 2));
});

it("a new coordinator completes a decision if the old one dies before all markers are written", () => {
  const { begin, write, end, stableOffsets, coordinator, world } = setup(20);
  begin();
  write();
  const first = coordinator();
  end();
  world.cluster.machine(first).kill();
  world.eventually(() => stableOffsets().every((offset) => offset !== undefined && offset >= 2));
  expect(coordinator()).not.toBe(first);
});
