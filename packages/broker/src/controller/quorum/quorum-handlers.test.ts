import {
  addRaftVoter,
  describeQuorum,
  errorCodes,
  removeRaftVoter,
  unregisterBroker,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";

let client: SimClient;

/** A single-node cluster. Multi-node cases are in the simulator's tests. */
beforeEach(() => {
  const sim = new SimNode({ seed: 3 });
  sim.start();
  client = new SimClient(sim);
});

const asked = (topicName: string) => ({ topics: [{ topicName, partitions: [{ partitionIndex: 0 }] }] });

describe("DescribeQuorum", () => {
  it("shows the voter's directory id, endpoint and progress", () => {
    const { topics, nodes } = client.ask(describeQuorum, asked("__cluster_metadata"), { version: 2 })!;
    const partition = topics[0]!.partitions[0]!;
    expect(partition).toMatchObject({ errorCode: errorCodes.NONE, leaderId: 1, observers: [] });
    const [voter] = partition.currentVoters;
    expect(voter).toMatchObject({ replicaId: 1, replicaDirectoryId: expect.stringMatching(/^(?!0{32})[0-9a-f]{32}$/) });
    expect(voter!.logEndOffset).toBeGreaterThanOrEqual(partition.highWatermark);
    expect(partition.highWatermark).toBeGreaterThan(1);
    expect(nodes).toEqual([{ nodeId: 1, listeners: [{ name: "CONTROLLER", host: "localhost", port: 9192 }] }]);
  });

  it("rejects other topics", () => {
    const { topics } = client.ask(describeQuorum, asked("t"))!;
    expect(topics[0]!.partitions[0]!.errorCode).toBe(errorCodes.UNKNOWN_TOPIC_OR_PARTITION);
  });
});

function directory(): string {
  const { topics } = client.ask(describeQuorum, asked("__cluster_metadata"), { version: 2 })!;
  return topics[0]!.partitions[0]!.currentVoters[0]!.replicaDirectoryId;
}

describe("AddRaftVoter", () => {
  const add = (body: { voterId: number; voterDirectoryId: string; clusterId?: string }) =>
    client.ask(addRaftVoter, { clusterId: null, timeoutMs: 1000, listeners: [], ...body })!.errorCode;

  it("rejects an unknown node, a wrong directory id, an existing voter and a wrong cluster id", () => {
    expect(add({ voterId: 2, voterDirectoryId: ZERO_UUID })).toBe(errorCodes.INVALID_REQUEST);
    expect(add({ voterId: 1, voterDirectoryId: ZERO_UUID })).toBe(errorCodes.INVALID_REQUEST);
    expect(add({ voterId: 1, voterDirectoryId: directory() })).toBe(errorCodes.DUPLICATE_VOTER);
    const elsewhere = { voterId: 1, voterDirectoryId: directory(), clusterId: "other" };
    expect(add(elsewhere)).toBe(errorCodes.INCONSISTENT_CLUSTER_ID);
  });
});

describe("RemoveRaftVoter and UnregisterBroker", () => {
  it("reject removing the last voter, with a reason", () => {
    const voter = { clusterId: null, voterId: 1, voterDirectoryId: directory() };
    const needed = {
      errorCode: errorCodes.INVALID_REQUEST,
      errorMessage: "the metadata quorum needs node 1: without it, there would be no voter left",
    };
    expect(client.ask(removeRaftVoter, voter)).toMatchObject(needed);
    expect(client.ask(unregisterBroker, { brokerId: 1 })).toMatchObject(needed);
  });

  it("reject an unknown node", () => {
    const unknownNode = { clusterId: null, voterId: 1, voterDirectoryId: ZERO_UUID };
    expect(client.ask(removeRaftVoter, unknownNode)!.errorCode).toBe(errorCodes.VOTER_NOT_FOUND);
    expect(client.ask(unregisterBroker, { brokerId: 7 })!.errorCode).toBe(errorCodes.BROKER_ID_NOT_REGISTERED);
  });
});
