/** @module-tag long */

import { STANDARD_TOPIC_CONFIG } from "@chronik/broker";
import {
  createPartitions,
  createTopics,
  deleteRecords,
  deleteTopics,
  encodeBatch,
  endTxn,
  findCoordinator,
  incrementalAlterConfigs,
  initProducerId,
  metadata,
  produce,
} from "@chronik/kafka-protocol";
import { type ClusterKnobs, hostOf, oneWay, SMALL_STORAGE, split } from "@chronik/simulator/internal";
import { describe, expect, it } from "vitest";
import { recordOf, SCHEMAS, SchemaLogCalls, textsOf } from "./testing/schema-log-calls.ts";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";

const MIB = 1024 * 1024;

const invalidTopic = (message: string) =>
  expect.objectContaining({ code: "invalidTopic", message: expect.stringContaining(message) });

function setup(knobs: ClusterKnobs = {}) {
  const world = new TestCluster({ seed: 1, knobs });
  world.startAll();
  const client = new TestClient(world);
  const create = (numPartitions: number, policy: string) => {
    const configs = [{ name: "cleanup.policy", value: policy }];
    const topics = [{ name: SCHEMAS, numPartitions, replicationFactor: -1, configs }];
    expect(client.request(1, createTopics, { topics, timeoutMs: 5000 })?.topics[0]?.errorCode).toBe(0);
  };
  const configure = (name: string, value: string) => {
    const resources = [{ resourceType: 2, resourceName: SCHEMAS, configs: [{ name, configOperation: 0, value }] }];
    expect(client.request(1, incrementalAlterConfigs, { resources })?.responses[0]?.errorCode).toBe(0);
  };
  return { world, client, create, configure, log: new SchemaLogCalls(world) };
}

/** Returns a cluster whose log holds "a". */
function withRecord(knobs: ClusterKnobs = {}) {
  const parts = setup(knobs);
  expect(parts.log.append(1, ["a"])).toBe(true);
  const leader = parts.log.leader!;
  return { ...parts, leader, followers: parts.world.cluster.ids.filter((id) => id !== leader) as [number, number] };
}

describe("the _schemas topic", () => {
  it("is created by the first append, not by a read, and ignores unsafe defaults", () => {
    const topicDefaults = { ...STANDARD_TOPIC_CONFIG, flushMessages: 1000 };
    const broker = { topicDefaults, uncleanElections: true, partitionCountDefault: 4, replicationFactorDefault: 1 };
    const { world, log } = setup({ broker });
    const topics = () => [...world.cluster.inspect(2)!.log.metadata.image.topics.values()];
    expect(log.read(2)).toEqual({ logId: "", records: [], nextOffset: 0, endOffset: 0, highestId: 0 });
    expect(topics()).toEqual([]);
    expect(log.append(2, ["a", "b"])).toBe(true);
    expect(topics()[0]!.partitions.map(({ replicas }) => replicas.length)).toEqual([3]);
    expect(Object.fromEntries(topics()[0]!.configs)).toMatchObject({
      "cleanup.policy": "compact",
      "flush.messages": "1",
      "unclean.leader.election.enable": "false",
    });
    expect(world.cluster.ids.map((id) => textsOf(log.read(id, 1)))).toEqual([["b"], ["b"], ["b"]]);
  });

  it("gains replicas as nodes join", () => {
    const world = new TestCluster({ seed: 1, knobs: { nodeCount: 1, broker: { offsetsTopicReplicationFactor: 3 } } });
    world.startAll();
    expect(new SchemaLogCalls(world).append(1, ["a"])).toBe(true);
    world.cluster.add().start();
    world.until(() => world.isr(SCHEMAS, 1).length === 2);
  });

  it("has the same settings if a client creates it automatically", () => {
    const { world, log, client } = setup({
      nodeCount: 1,
      broker: { partitionCountDefault: 4, autoCreateTopics: true },
    });
    client.request(1, metadata, { topics: [{ name: SCHEMAS }], allowAutoTopicCreation: true });
    const topic = () => [...world.cluster.inspect(1)!.log.metadata.image.topics.values()][0];
    world.until(() => topic() !== undefined);
    expect([topic()!.partitions.length, topic()!.configs.get("cleanup.policy")]).toEqual([1, "compact"]);
    expect(log.append(1, ["a"])).toBe(true);
  });

  it("is rejected if it was created with two partitions", () => {
    const { log, create } = setup({ nodeCount: 1 });
    create(2, "compact");
    const error = invalidTopic("has 2 partitions, but the schema registry needs exactly one");
    expect(() => log.read(1)).toThrow(error);
    expect(() => log.append(1, ["a"], { logId: "", offset: 0 })).toThrow(error);
  });

  it("is still read, but not written, after it has gained a partition", () => {
    const { log, client, configure } = withRecord({ nodeCount: 1 });
    log.recordId(1, 1, log.end(1));
    configure("deletion.protection.enable", "false");
    client.request(1, createPartitions, { topics: [{ name: SCHEMAS, count: 2, assignments: null }], timeoutMs: 5000 });
    expect(log.texts(1)).toEqual(["a"]);
    expect(() => log.append(1, ["b"])).toThrow(invalidTopic("has 2 partitions"));
  });

  it.each(["delete", "compact,delete"])("with the policy %s is written only without a retention limit", (policy) => {
    const { log, create, configure } = setup({ nodeCount: 1 });
    create(1, policy);
    expect(log.append(1, ["a"])).toBe(true);
    configure("deletion.protection.enable", "false");
    configure("retention.ms", "86400000");
    expect(log.texts(1)).toEqual(["a"]);
    expect(() => log.append(1, ["b"])).toThrow(invalidTopic("set cleanup.policy=compact on it"));
  });

  it("is a different log after records have been deleted", () => {
    const { log, client, create, configure } = setup({ nodeCount: 1 });
    create(1, "delete");
    log.append(1, ["a", "b"]);
    const before = log.end(1);
    configure("deletion.protection.enable", "false");
    const topics = [{ name: SCHEMAS, partitions: [{ partitionIndex: 0, offset: 1 }] }];
    client.request(1, deleteRecords, { topics, timeoutMs: 5000 });
    expect(log.end(1).logId).not.toBe(before.logId);
    expect(log.append(1, ["c"])).toBe(true);
    expect(log.texts(1)).toEqual(["b", "c"]);
  });

  it("keeps its own batch limit if a client created it", () => {
    const { log, create } = setup({ nodeCount: 1 });
    create(1, "compact");
    expect(() => log.append(1, ["x".repeat(2 * MIB)])).toThrow("max.message.bytes is 1048588; raise that setting");
    expect(log.append(1, ["a"])).toBe(true);
  });

  it("is a different log after it has been deleted", () => {
    const { log, client, configure } = withRecord({ nodeCount: 1 });
    const before = log.end(1);
    expect([log.recordId(1, 7, before), log.recordId(1, 5, before)]).toEqual([true, true]);
    configure("deletion.protection.enable", "false");
    client.request(1, deleteTopics, { topics: [{ name: SCHEMAS }], timeoutMs: 5000 });
    expect(log.append(1, ["stale"], before)).toBe(false);
    expect(log.append(1, ["b"])).toBe(true);
    expect(log.append(1, ["stale"], before)).toBe(false);
    expect(log.texts(1)).toEqual(["b"]);
    expect([log.recordId(1, 8, before), log.read(1).highestId]).toEqual([false, 7]);
  });

  it("is a different log after it may have lost records, even if it ends at the same offset", () => {
    const { world, log, client } = setup({ nodeCount: 1 });
    const configs = [
      { name: "cleanup.policy", value: "compact" },
      { name: "flush.messages", value: "1000" },
    ];
    const topics = [{ name: SCHEMAS, numPartitions: 1, replicationFactor: 1, configs }];
    client.request(1, createTopics, { topics, timeoutMs: 5000 });
    expect(log.append(1, ["a"])).toBe(true);
    const before = log.end(1);
    expect(log.recordId(1, 7, before)).toBe(true);
    world.cluster.machine(1).powerCut();
    world.startAll();
    if (log.end(1).offset === 0) log.append(1, ["b"]);
    expect(log.end(1).offset).toBe(before.offset);
    expect([log.recordId(1, 8, before), log.read(1).highestId]).toEqual([false, 7]);
    expect(log.append(1, ["stale"], before)).toBe(false);
  });

  it("is read without markers and aborted records, and an append waits for an open transaction", () => {
    const { world, log, client } = withRecord({ nodeCount: 1 });
    const transactionalId = "mirror";
    const transaction = (text: string) => {
      const init = () =>
        client.request(1, initProducerId, { transactionalId, transactionTimeoutMs: 60_000 }, { version: 4 })!;
      client.request(1, findCoordinator, { keyType: 1, coordinatorKeys: [transactionalId] });
      world.eventually(() => init().errorCode === 0);
      const { producerId, producerEpoch } = init();
      const producer = { producerId, producerEpoch };
      const records = [{ timestamp: 0, ...recordOf(text) }];
      const batch = encodeBatch({ ...producer, baseSequence: 0, transactional: true, records });
      const topicData = [{ name: SCHEMAS, partitionData: [{ index: 0, records: batch }] }];
      const response = client.request(
        1,
        produce,
        { transactionalId, acks: -1, timeoutMs: 5000, topicData },
        { version: 12 },
      );
      expect(response?.responses[0]?.partitionResponses[0]?.errorCode).toBe(0);
      return (committed: boolean) => {
        expect(client.request(1, endTxn, { transactionalId, ...producer, committed })?.errorCode).toBe(0);
      };
    };
    const end = transaction("aborted");
    const position = log.end(1);
    expect(position.offset).toBe(1);
    let endWhenRejected = 0;
    const appended = log.start<boolean>(1, (schemaLog, done) =>
      schemaLog.append([recordOf("b")], position, (result) => {
        endWhenRejected = world.replica(1, SCHEMAS)!.highWatermark;
        done(result);
      }),
    );
    world.queue.runFor(500);
    end(false);
    expect([appended(), endWhenRejected]).toEqual([false, 3]);
    transaction("committed")(true);
    world.until(() => world.replica(1, SCHEMAS)!.highWatermark === 5);
    expect(log.append(1, ["b"])).toBe(true);
    expect(log.texts(1)).toEqual(["a", "committed", "b"]);
  });
});

describe("the schema log", () => {
  it("accepts one of several appends at the same position, and the others then read it", () => {
    const { world, log } = withRecord();
    const position = log.end(1);
    const { ids } = world.cluster;
    const calls = ids.map((id) => log.start<boolean>(id, (it, done) => it.append([recordOf(`${id}`)], position, done)));
    const results = calls.map((result) => result());
    expect(results.toSorted()).toEqual([false, false, true]);
    expect(log.texts(1)).toEqual(["a", `${ids[results.indexOf(true)]}`]);
  });

  it("reports success if a retry conflicts with its own earlier attempt", () => {
    const { world, log, leader, followers } = withRecord();
    const position = log.end(followers[0]);
    const appended = log.start<boolean>(followers[0], (it, done) => it.append([recordOf("b")], position, done));
    world.until(() => followers.every((id) => world.replica(id, SCHEMAS)!.logEndOffset === 2));
    world.cluster.machine(leader).kill();
    expect(appended()).toBe(true);
    expect(log.texts(followers[1])).toEqual(["a", "b"]);
  });

  it("serves no stale read on a deposed leader", () => {
    const { world, log, leader, followers } = withRecord();
    const heal = world.network.block(split([hostOf(leader)], followers.map(hostOf)));
    expect(log.append(followers[0], ["b"])).toBe(true);
    expect(() => log.read(leader)).toThrow(expect.objectContaining({ code: "unavailable" }));
    heal();
    world.queue.runFor(5000);
    expect(log.texts(leader)).toEqual(["a", "b"]);
  });

  it("serves no stale read on a new leader that does not know the high watermark", () => {
    const { world, log, leader, followers } = withRecord();
    expect(log.append(leader, ["b"])).toBe(true);
    world.cluster.machine(leader).kill();
    world.until(() => log.leader !== undefined);
    const successor = log.leader!;
    const other = followers.find((id) => id !== successor)!;
    expect(world.replica(successor, SCHEMAS)!.highWatermark).toBe(1);
    // Delays the follower's report, but not the Raft messages.
    const { replicas } = world.cluster.inspect(successor)!.services;
    const { onMessage } = replicas;
    const held: Parameters<typeof onMessage>[] = [];
    replicas.onMessage = (...message) => held.push(message);
    const page = log.start<ReturnType<typeof log.read>>(other, (it, done) => it.read(0, done));
    world.queue.runFor(200);
    replicas.onMessage = onMessage;
    world.cluster.simNode(successor)!.post(() => {
      for (const message of held) replicas.onMessage(...message);
    });
    expect(textsOf(page())).toEqual(["a", "b"]);
  });

  it("fails a call in progress when the node shuts down", () => {
    const { world, log, leader, followers } = withRecord();
    world.network.block(oneWay(followers.map(hostOf), [hostOf(leader)]));
    const page = log.start(leader, (it, done) => it.read(0, done));
    world.queue.runFor(10);
    world.cluster.machine(leader).terminate();
    expect(page).toThrow("this node is shutting down");
  });

  it("transfers records that are larger than a peer request", { tags: "long" }, () => {
    const journal = { fileBytes: 16 * MIB, firstFileBytes: MIB, readyFilesMax: 1 };
    const { log, followers } = withRecord({ storage: { ...SMALL_STORAGE, journal } });
    const large = Array.from({ length: 400_000 }, (_, index) => index).join(",");
    expect(log.append(followers[0], [large, "b"])).toBe(true);
    expect(log.append(followers[0], ["c"])).toBe(true);
    expect(log.texts(followers[1]).map((text) => (text === large ? "large" : text))).toEqual(["a", "large", "b", "c"]);
  });
});
