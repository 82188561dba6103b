/** @module-tag long */

import {
  alterPartitionReassignments,
  createTopics,
  decodeRecords,
  electLeaders,
  errorCodes,
  fetch,
  incrementalAlterConfigs,
  isControlBatch,
  offsetFetch,
  readBatches,
} from "@chronik/kafka-protocol";
import { describeHealth } from "@chronik/kafka-protocol/internal";
import { runs } from "@chronik/testkit/test-size";
import { describe, expect, it } from "vitest";
import { TestClient } from "./testing/test-client.ts";
import { TestCluster } from "./testing/test-cluster.ts";
import { TestProducer } from "./testing/test-producer.ts";

const TOPIC = "orders";
const GROUP = "g";
const OFFSETS = "__consumer_offsets";
const STATE = "__transaction_state";
const TOPIC_RESOURCE = 2;
const UNCLEAN = 1;
const READ_COMMITTED = 1;

/** Five nodes. The partitions of `fragile` are on nodes 4 and 5, and all others on nodes 1 to 3. */
function setup(transactionVersion: number, fragile: string) {
  const world = new TestCluster({ seed: 1, knobs: { nodeCount: 5 } });
  world.startAll();
  const client = new TestClient(world);
  const producer = new TestProducer(world, client, transactionVersion);
  client.request(1, createTopics, {
    topics: [{ name: TOPIC, numPartitions: 1, replicationFactor: 3 }],
    timeoutMs: 5000,
  });
  producer.init();
  producer.groupCoordinator(GROUP);
  const partitionsOf = (topic: string) => {
    const all = world.cluster.readyNodes.flatMap((node) => world.cluster.node(node)!.status()!.partitions);
    return [...new Set(all.filter((each) => each.topic === topic).map(({ partition }) => partition))];
  };
  for (const name of [TOPIC, OFFSETS, STATE]) {
    const configs = [{ name: "min.insync.replicas", configOperation: 0, value: "1" }];
    client.request(1, incrementalAlterConfigs, {
      resources: [{ resourceType: TOPIC_RESOURCE, resourceName: name, configs }],
    });
    const replicas = name === fragile ? [4, 5] : [1, 2, 3];
    const partitions = partitionsOf(name).map((partitionIndex) => ({ partitionIndex, replicas }));
    client.request(1, alterPartitionReassignments, { topics: [{ name, partitions }], timeoutMs: 5000 });
  }
  const settle = () => world.queue.runFor(3000);
  settle();
  expect(world.isr(fragile, 4)).toEqual([4, 5]);

  /** Runs `lost` while node 5 is down, then elects node 5 in place of node 4. */
  const loseWrites = (lost: () => void, beforeElection: () => void = () => {}) => {
    settle();
    world.cluster.machine(5).kill();
    world.until(() => world.isr(fragile, 4).length === 1);
    lost();
    settle();
    world.cluster.machine(4).kill();
    world.cluster.machine(5).start();
    settle();
    beforeElection();
    const topicPartitions = [{ topic: fragile, partitions: partitionsOf(fragile) }];
    const request = { electionType: UNCLEAN, topicPartitions, timeoutMs: 5000 };
    const response = client.request(world.cluster.readyNodes[0]!, electLeaders, request)!;
    expect(response.replicaElectionResults[0]!.partitionResult[0]!.errorCode).toBe(errorCodes.NONE);
  };

  /** Returns the values that a read_committed consumer receives. */
  const committedValues = () => {
    settle();
    const values: string[] = [];
    let isAborted = false;
    for (let fetchOffset = 0; ;) {
      const topics = [{ topic: TOPIC, partitions: [{ partition: 0, fetchOffset, partitionMaxBytes: 1e6 }] }];
      const request = { isolationLevel: READ_COMMITTED, maxWaitMs: 0, minBytes: 1, maxBytes: 1e6, topics };
      const response = client.request(client.leader(TOPIC, 0)!, fetch, request, { version: 11 })!;
      const { errorCode, records, abortedTransactions } = response.responses[0]!.partitions[0]!;
      expect(errorCode).toBe(errorCodes.NONE);
      if (records === null || records.length === 0) return values;
      for (const { header, position } of readBatches(records)) {
        fetchOffset = header.baseOffset + 1;
        isAborted ||= abortedTransactions?.some(({ firstOffset }) => firstOffset === header.baseOffset) === true;
        if (isControlBatch(header.attributes)) isAborted = false;
        else if (!isAborted) values.push(new TextDecoder().decode(decodeRecords(records, position)[0]!.value!));
      }
    }
  };

  const stableOffset = () => {
    settle();
    const request = { groupId: GROUP, requireStable: true, topics: [{ name: TOPIC, partitionIndexes: [0] }] };
    const response = client.request(producer.groupCoordinator(GROUP), offsetFetch, request, { version: 7 })!;
    const { errorCode, committedOffset } = response.topics[0]!.partitions[0]!;
    expect(errorCode).toBe(errorCodes.NONE);
    return committedOffset;
  };

  const transact = (value: string, result: "commit" | "abort") => {
    producer.send(TOPIC, value);
    producer.end(result);
  };
  const killCoordinator = () => {
    world.cluster.machine(producer.coordinator()).kill();
    settle();
  };
  /** Returns the commands that the partition's leader suggests for its hanging transactions. */
  const hanging = () => {
    const { health } = client.request(client.leader(TOPIC, 0)!, describeHealth, {})!;
    const findings = health!.findings.filter(({ kind }) => kind === "hangingTransaction");
    return findings.map(({ commands, message }) => commands[0]?.args.join(" ") ?? message);
  };
  return { world, client, producer, loseWrites, committedValues, stableOffset, transact, killCoordinator, hanging };
}

const VERSIONS = [2, 1].slice(0, runs(2));

describe.each(VERSIONS)("with transaction.version %i, after an unclean election", (version) => {
  it("an aborted record stays aborted when the producer commits its next transaction", () => {
    const { producer, loseWrites, committedValues, transact } = setup(version, TOPIC);
    transact("first", "commit");
    producer.send(TOPIC, "aborted");
    loseWrites(() => producer.end("abort"));
    transact("next", "commit");
    expect(committedValues()).toEqual(["first", "next"]);
  });

  it("a committed record stays committed although later transactions were aborted", () => {
    const { producer, loseWrites, committedValues, transact } = setup(version, TOPIC);
    transact("first", "abort");
    producer.send(TOPIC, "committed");
    loseWrites(() => {
      producer.end("commit");
      transact("lost", "abort");
    });
    expect(committedValues()).toEqual(["committed"]);
  });

  it("a transaction that is still in progress continues", () => {
    const { producer, loseWrites, committedValues, transact } = setup(version, TOPIC);
    transact("first", "abort");
    producer.send(TOPIC, "before");
    loseWrites(() => {});
    expect(committedValues()).toEqual([]);
    transact("after", "commit");
    expect(committedValues()).toEqual(["before", "after"]);
  });

  it("a new coordinator finds the outcome in its log", () => {
    const { producer, loseWrites, committedValues, transact, killCoordinator } = setup(version, TOPIC);
    transact("first", "commit");
    producer.send(TOPIC, "committed");
    loseWrites(() => producer.end("commit"), killCoordinator);
    expect(committedValues()).toEqual(["first", "committed"]);
  });

  it.each([
    ["commit", 2],
    ["abort", 1],
  ] as const)("of __consumer_offsets, a lost %s marker is written again", (result, expected) => {
    const { producer, loseWrites, stableOffset } = setup(version, OFFSETS);
    producer.sendOffset(GROUP, TOPIC, 1);
    producer.end("commit");
    producer.sendOffset(GROUP, TOPIC, 2);
    loseWrites(() => producer.end(result));
    expect(stableOffset()).toBe(expected);
  });

  it("of __transaction_state, a restarted producer can commit although the stored epoch is stale", () => {
    const { producer, loseWrites, committedValues, transact } = setup(version, STATE);
    producer.send(TOPIC, "first");
    loseWrites(() => {
      producer.end("commit");
      for (let restart = 0; restart < 5; restart++) producer.init();
      transact("second", "commit");
    });
    // The coordinator has gone back to the first transaction. The partition rejects the marker that would abort it.
    producer.init();
    transact("third", "commit");
    expect(committedValues()).toEqual(["first", "second", "third"]);
  });
});

it("leaves a transaction open, and reports it, if transactions that share its epoch ended differently", () => {
  const { producer, loseWrites, committedValues, transact, killCoordinator, hanging } = setup(1, TOPIC);
  producer.send(TOPIC, "committed");
  loseWrites(() => {
    producer.end("commit");
    transact("lost", "abort");
  }, killCoordinator);
  expect(committedValues()).toEqual([]);
  expect(hanging()).toEqual(["transactions abort --topic orders --partition 0 --start-offset 0"]);
  producer.init();
  transact("next", "commit");
  expect([committedValues(), hanging()]).toEqual([["committed", "next"], []]);
});

it("does not take the outcome from a later transaction if compaction has left a gap in the coordinator's log", () => {
  const { world, client, producer, loseWrites, committedValues, transact, killCoordinator, hanging } = setup(2, TOPIC);
  const configure = (name: string, value: string) => {
    const resources = [
      { resourceType: TOPIC_RESOURCE, resourceName: STATE, configs: [{ name, configOperation: 0, value }] },
    ];
    expect(client.request(3, incrementalAlterConfigs, { resources })!.responses[0]!.errorCode).toBe(errorCodes.NONE);
  };
  configure("segment.ms", "1000");
  configure("min.cleanable.dirty.ratio", "0");
  const successor = world.cluster.machine(producer.coordinator() === 1 ? 2 : 1);
  producer.send(TOPIC, "aborted");
  loseWrites(() => {
    successor.kill();
    producer.end("abort");
    for (const value of ["first", "second", "third"]) {
      transact(value, "commit");
      world.queue.runFor(16_000);
    }
    // The successor must not compact its older records.
    configure("min.compaction.lag.ms", "3600000");
    successor.start();
    world.queue.runFor(1000);
    transact("last", "commit");
  }, killCoordinator);
  expect([committedValues(), hanging().length]).toEqual([[], 1]);
});

it("starts although lost-markers is corrupt, reports it, and decides no transaction until it is deleted", () => {
  const { world, producer, loseWrites, committedValues, hanging } = setup(2, TOPIC);
  const { disk } = world.cluster.machine(5);
  disk.place("/data/lost-markers", new Uint8Array(1));
  disk.syncFolderNow("/data");
  producer.send(TOPIC, "committed");
  loseWrites(() => producer.end("commit"));
  expect([committedValues(), hanging()]).toEqual([[], [expect.stringContaining("/data/lost-markers is corrupt")]]);
  disk.remove("/data/lost-markers");
  expect([committedValues(), hanging()]).toEqual([["committed"], []]);
});
