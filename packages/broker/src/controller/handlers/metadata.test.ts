import { createTopics, deleteTopics, errorCodes, metadata, produce } from "@chronik/kafka-protocol";
import { describe, expect, it } from "vitest";
import { call } from "../../coordinator/testing/handler-call.ts";
import { createTopic, registerNode, TestCluster } from "../../metadata/testing/cluster.ts";
import { assemblyOf } from "../../node/broker-node.ts";
import type { Services } from "../../requests/dispatch/services.ts";
import { produceBody, SimClient } from "../../testing/sim-client.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { ManualTurns } from "../../testing/turns.ts";
import { metadataHandler } from "./metadata.ts";

const ports: Pick<Services["ports"], "timers"> = { timers: new ManualTurns() };

it("Metadata omits a leader that is unreachable on the client's listener", () => {
  const cluster = new TestCluster();
  const endpoints = [{ listener: "REPLICATION", host: "localhost", port: 1 }];
  cluster.do(registerNode(1));
  cluster.do(registerNode(2, { endpoints }));
  cluster.do(createTopic({ name: "t", assignments: [[1], [2]] }));
  const options = { autoCreateTopics: false, clusterId: "c" };
  const handler = metadataHandler({ image: () => cluster.image, controllerId: () => 1, options, ports } as Services);
  const send = (version: number) =>
    call(handler, version, { topics: [{ name: "t" }] })
      .response!.topics[0]!.partitions.sort((a, b) => a.partitionIndex - b.partitionIndex)
      .map(({ errorCode, leaderId, offlineReplicas }) => ({ errorCode, leaderId, offlineReplicas }));
  const led = { errorCode: errorCodes.NONE, leaderId: 1, offlineReplicas: [] };
  const unreachable = { errorCode: errorCodes.LISTENER_NOT_FOUND, leaderId: -1, offlineReplicas: [2] };
  expect(send(13)).toEqual([led, unreachable]);
  expect(send(5)).toEqual([led, { ...unreachable, errorCode: errorCodes.LEADER_NOT_AVAILABLE }]);
});

it("Metadata requires a topic name before version 12", () => {
  const options = { autoCreateTopics: false, clusterId: "c" };
  const handler = metadataHandler({
    image: () => new TestCluster().image,
    controllerId: () => 1,
    options,
    ports,
  } as Services);
  const send = (version: number) => call(handler, version, { topics: [{ name: null }] }).response!.topics;
  for (const version of [10, 11])
    expect(send(version)).toMatchObject([{ errorCode: errorCodes.INVALID_REQUEST, name: "" }]);
  expect(send(12)).toMatchObject([{ errorCode: errorCodes.INVALID_REQUEST, name: null }]);
});

it("Metadata describes a repeated topic once", () => {
  const cluster = new TestCluster();
  cluster.do(registerNode(1));
  cluster.do(createTopic({ name: "t", assignments: [[1]] }));
  const options = { autoCreateTopics: false, clusterId: "c" };
  const handler = metadataHandler({ image: () => cluster.image, controllerId: () => 1, options, ports } as Services);
  const topics = ["t", "other", "t"].map((name) => ({ name }));
  expect(call(handler, 12, { topics }).response!.topics.map(({ name }) => name)).toEqual(["t", "other"]);
});

it("Metadata finds a topic by id if the name is empty, as Java consumers send it", () => {
  const cluster = new TestCluster();
  const topicId = "7".repeat(32);
  cluster.do(registerNode(1));
  cluster.do(createTopic({ name: "t", topicId, assignments: [[1]] }));
  const options = { autoCreateTopics: true, clusterId: "c" };
  const handler = metadataHandler({ image: () => cluster.image, controllerId: () => 1, options, ports } as Services);
  const { topics } = call(handler, 13, { topics: [{ name: "", topicId }], allowAutoTopicCreation: true }).response!;
  expect(topics).toMatchObject([{ errorCode: errorCodes.NONE, name: "t", topicId }]);
});

describe("the internal coordinator topics", () => {
  const names = ["__consumer_offsets", "__transaction_state", "__share_group_state"];
  const sim = new SimNode({ seed: 6 });
  sim.start();
  const client = new SimClient(sim);

  it("are created by a Metadata request", () => {
    const requested = { topics: [{ name: names[2]! }], allowAutoTopicCreation: true };
    // A Metadata request creates the coordinator's own topic, with its partition count.
    expect(client.ask(metadata, requested)!.topics).toMatchObject([{ isInternal: true, partitions: { length: 2 } }]);
  });

  it("cannot be written by clients, who can still read and delete a client-created one", () => {
    const topicId = "7".repeat(32);
    const old = createTopic({ name: names[1]!, topicId });
    assemblyOf(sim.node)!.log.metadata.propose(old, { timeoutMs: 1000 }, () => {});
    client.ask(metadata, { topics: [{ name: names[0]! }], allowAutoTopicCreation: true });
    sim.eventually(() => client.offset(names[1]!, -1) === 0);
    for (const name of names.slice(0, 2)) {
      const response = client.ask(produce, produceBody(name, ["x"]), { version: 9 })!;
      expect(response.responses[0]!.partitionResponses[0]!.errorCode).toBe(errorCodes.INVALID_TOPIC_EXCEPTION);
    }
    expect(client.consume(names[1]!)).toEqual([]);
    const topics = names.slice(0, 2).map((name) => ({ name }));
    const deleted = client.ask(deleteTopics, { topics, timeoutMs: 1000 })!.responses;
    expect(deleted.map(({ errorCode }) => errorCode)).toEqual([errorCodes.INVALID_REQUEST, errorCodes.NONE]);
  });
});

it("Metadata does not create an ordinary topic in the place of a schedule topic", () => {
  const sim = new SimNode({ seed: 1 });
  sim.start();
  const client = new SimClient(sim);
  const configs = [{ name: "chronik.schedule.source", value: "later" }];
  const target = { name: "emails", numPartitions: 1, replicationFactor: 1, assignments: [], configs };
  client.ask(createTopics, { topics: [target], timeoutMs: 1000 });
  const topics = [{ name: "later" }, { name: "other" }];
  expect(client.ask(metadata, { topics, allowAutoTopicCreation: true })!.topics).toMatchObject([
    { errorCode: errorCodes.UNKNOWN_TOPIC_OR_PARTITION },
    { errorCode: errorCodes.NONE },
  ]);
});
