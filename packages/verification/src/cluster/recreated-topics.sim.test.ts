import { createTopics, deleteTopics, errorCodes, produce } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { produceBody, TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const TOPIC = "t";

/** Starts three nodes and a producer that, like real ones, continues its sequence when its topic is recreated. */
function setup(seed: number) {
  const world = new TestCluster({ seed });
  world.startAll();
  const client = new TestClient(world);
  let baseSequence = 0;
  const make = (brokerIds: readonly number[]) => {
    const assignments = [{ partitionIndex: 0, brokerIds }];
    const topics = [{ name: TOPIC, numPartitions: -1, replicationFactor: -1, assignments, configs: [] }];
    const response = client.request(1, createTopics, { topics, timeoutMs: 5000, validateOnly: false });
    expect(response?.topics[0]?.errorCode).toBe(errorCodes.NONE);
    world.eventually(() => client.leader(TOPIC, 0, brokerIds[0]) === brokerIds[0]);
  };
  const remove = () => {
    const response = client.request(1, deleteTopics, { topics: [{ name: TOPIC }], timeoutMs: 5000 });
    expect(response?.responses[0]?.errorCode).toBe(errorCodes.NONE);
  };
  /** Sends one record, without retries. */
  const send = (node: number) => {
    const body = produceBody(TOPIC, [`v${baseSequence}`], {
      producer: { producerId: 7, producerEpoch: 0, baseSequence },
    });
    const { errorCode, logStartOffset } = client.request(node, produce, body, { version: 9 })!.responses[0]!
      .partitionResponses[0]!;
    if (errorCode === errorCodes.NONE) baseSequence++;
    return { errorCode, logStartOffset };
  };
  return { world, client, make, remove, send };
}

const taken = { errorCode: errorCodes.NONE, logStartOffset: 0 };

describe("a topic that is recreated while its producer is running", () => {
  it("accepts the producer's next sequence, on any nodes and repeatedly", () => {
    const { client, make, remove, send } = setup(1);
    let sent = 0;
    for (const nodes of [[1], [2], [3], [2, 1, 3], [1]]) {
      make(nodes);
      const before = sent;
      for (; sent < before + 3; sent++) expect(send(nodes[0]!)).toEqual(taken);
      expect(client.consume(TOPIC)).toEqual([0, 1, 2].map((count) => `v${before + count}`));
      remove();
    }
  });

  it("accepts it after the only node that knew the producer has restarted", () => {
    const { world, make, remove, send } = setup(2);
    make([1]);
    expect(send(1)).toEqual(taken);
    remove();
    world.queue.runFor(500);
    world.cluster.machine(1).kill();
    world.queue.runFor(500);
    world.cluster.machine(1).start();
    world.until(() => world.cluster.readyNodes.length === 3);
    make([2]);
    expect(send(2)).toEqual(taken);
  });
});
