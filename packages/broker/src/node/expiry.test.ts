/** What a single node deletes by age, if its clock or the timestamps of its records are wrong. */

import {
  decodeRecords,
  describeProducers,
  encodeBatch,
  errorCodes,
  findCoordinator,
  initProducerId,
  listTransactions,
  offsetCommit,
  offsetFetch,
  produce,
} from "@chronik/kafka-protocol";
import { describe, expect, it, vi } from "vitest";
import { type BrokerOptions, STANDARD_TOPIC_CONFIG, type TopicConfig } from "../config/index.ts";
import * as metadata from "../metadata/index.ts";
import { SimClient } from "../testing/sim-client.ts";
import { SimNode } from "../testing/sim-node.ts";
import { assemblyOf } from "./broker-node.ts";

const DAY_MS = 86_400_000;
/** Every period of the node. */
const PERIOD_MS = 60_000;
const CHECK_MS = 1000;
/** A few checks, and the time that requests and restarts take. */
const MARGIN_MS = 5000;
const COMPACTED = {
  cleanupPolicy: new Set(["compact"] as const),
  segmentMs: 100,
  compaction: { ...STANDARD_TOPIC_CONFIG.compaction, dirtyRatioMin: 0, deleteRetentionMs: PERIOD_MS },
};

function started(topic: Partial<TopicConfig> = {}) {
  const clock = {
    errorMs: 0,
    monotonicMs: () => sim.scheduler.nowMs(),
    nowMs: () => Math.floor(1_700_000_000_000 + sim.scheduler.nowMs() + clock.errorMs),
  };
  const options: Partial<BrokerOptions> = {
    topicDefaults: { ...STANDARD_TOPIC_CONFIG, segmentBytes: 1024 * 1024, retentionMs: PERIOD_MS, ...topic },
    offsetsRetentionMinutes: 1,
    offsetsRetentionCheckIntervalMs: CHECK_MS,
    producerExpiration: { idleMsMax: PERIOD_MS, checkIntervalMs: CHECK_MS },
    logCleaner: { keyBytesMax: 65_536, backoffMs: CHECK_MS },
    transactions: {
      ...{ timeoutMsMax: 900_000, abortIntervalMs: 1000, idExpirationMs: PERIOD_MS, idExpirationIntervalMs: CHECK_MS },
      ...{ topicPartitionCount: 1, topicReplicationFactor: 1, topicMinInsyncReplicas: 1, topicSegmentBytes: 65_536 },
    },
  };
  const sim: SimNode = new SimNode({ seed: 3, options, ports: { clock } });
  const client = new SimClient(sim);
  sim.start();
  client.createTopic("t");
  const text = new TextEncoder();
  const send = (value: string | null, { timestamp = clock.nowMs(), key = "k", producerId = -1 } = {}) => {
    const record = { timestamp, key: text.encode(key), value: value === null ? null : text.encode(value) };
    const producer = producerId < 0 ? {} : { producerId, producerEpoch: 0, baseSequence: 0 };
    const topicData = [
      { name: "t", partitionData: [{ index: 0, records: encodeBatch({ records: [record], ...producer }) }] },
    ];
    const response = client.ask(produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 });
    expect(response!.responses[0]!.partitionResponses[0]).toMatchObject({ errorCode: errorCodes.NONE });
  };
  /** Cuts the power, and starts the node with this error of its clock. */
  const boot = (errorMs: number, whileDown = () => {}) => {
    sim.cutPower();
    whileDown();
    clock.errorMs = errorMs;
    sim.start();
  };
  /** Leaves behind a record, a producer, a committed offset and a transactional id. */
  const use = () => {
    for (const keyType of [0, 1]) client.ask(findCoordinator, { coordinatorKeys: ["id"], keyType });
    let producerId = -1;
    sim.eventually(() => {
      ({ producerId } = client.ask(initProducerId, { transactionalId: "id", transactionTimeoutMs: 1000 })!);
      return producerId >= 0;
    });
    send("a", { producerId });
    const commit = { groupId: "id", topics: [{ name: "t", partitions: [{ partitionIndex: 0, committedOffset: 1 }] }] };
    sim.eventually(() => client.ask(offsetCommit, commit, { version: 8 })!.topics[0]!.partitions[0]!.errorCode === 0);
  };
  const producerCount = () => {
    const { topics } = client.ask(describeProducers, { topics: [{ name: "t", partitionIndexes: [0] }] })!;
    return topics[0]!.partitions[0]!.activeProducers.length;
  };
  /** Counts the records, producers, committed offsets and transactional ids. */
  const left = () => [
    client.consume("t").length,
    producerCount(),
    client.ask(offsetFetch, { groups: [{ groupId: "id", topics: null }] }, { version: 8 })!.groups[0]!.topics.length,
    client.ask(listTransactions, {})!.transactionStates.length,
  ];
  const log = () =>
    assemblyOf(sim.node)!
      .services.replicas.all()
      .find((each) => each.topic === "t")!.replica.log;
  return { sim, clock, send, boot, use, left, producerCount, log, values: () => client.consume("t") };
}

function shutDown(sim: SimNode): void {
  let hasStopped = false;
  sim.node.shutdown(() => {
    hasStopped = true;
  });
  sim.until(() => hasStopped);
}

describe("state lasts for its period of running time", () => {
  it.each([
    ["boots far ahead", 0, 400 * DAY_MS],
    ["was far behind, and boots with the right time", -400 * DAY_MS, 0],
  ])("if the node %s", (_, firstErrorMs, laterErrorMs) => {
    const { sim, boot, use, left } = started();
    sim.advance(2 * PERIOD_MS);
    boot(firstErrorMs);
    use();
    sim.advance(2 * CHECK_MS);
    boot(laterErrorMs);
    sim.advance(PERIOD_MS - 2 * MARGIN_MS);
    expect(left()).toEqual([1, 1, 1, 1]);
    sim.advance(3 * MARGIN_MS);
    expect(left()).toEqual([0, 0, 0, 0]);
  });

  it("if the clock of the running node is set back, and corrected before the next check", () => {
    const { sim, clock, use, left } = started();
    sim.advance(2 * PERIOD_MS);
    clock.errorMs = -400 * DAY_MS;
    use();
    clock.errorMs = 0;
    sim.advance(PERIOD_MS - MARGIN_MS);
    expect(left()).toEqual([1, 1, 1, 1]);
  });

  it("if the stored ages are lost, as after a restore or an import, and the node boots far ahead", () => {
    const { sim, boot, use, left } = started();
    use();
    boot(400 * DAY_MS, () => sim.disk.remove("/data/ages"));
    sim.advance(PERIOD_MS - MARGIN_MS);
    expect(left()).toEqual([1, 1, 1, 1]);
    sim.advance(2 * MARGIN_MS);
    expect(left()).toEqual([0, 0, 0, 0]);
  });

  it("if the node never runs for a whole period", () => {
    const { sim, clock, use, left } = started();
    use();
    for (let day = 1; day <= 4; day++) {
      sim.advance(PERIOD_MS / 5);
      shutDown(sim);
      clock.errorMs = day * DAY_MS;
      sim.start();
    }
    sim.advance(2 * CHECK_MS);
    expect(left()).toEqual([1, 1, 1, 1]);
    sim.advance(PERIOD_MS / 5 + MARGIN_MS);
    expect(left()).toEqual([0, 0, 0, 0]);
  });
});

describe("a record is kept from its arrival", () => {
  it.each([0, 1_700_000_000, -1])("with the timestamp %i, across a power failure", (timestamp) => {
    const { sim, send, boot, values, producerCount } = started();
    sim.advance(2 * PERIOD_MS);
    send("a", { timestamp, producerId: 7 });
    boot(0);
    sim.advance(PERIOD_MS - MARGIN_MS);
    expect([values(), producerCount()]).toEqual([["a"], 1]);
    sim.advance(2 * MARGIN_MS);
    expect([values(), producerCount()]).toEqual([[], 0]);
  });

  it("or from its timestamp, if that is later", () => {
    const { sim, clock, send, values } = started();
    send("a", { timestamp: clock.nowMs() + PERIOD_MS });
    sim.advance(2 * PERIOD_MS - MARGIN_MS);
    expect(values()).toEqual(["a"]);
    sim.advance(2 * MARGIN_MS);
    expect(values()).toEqual([]);
  });

  it("but a timestamp from a clock that was ahead does not hold up the log", () => {
    const { sim, send, boot, values } = started({ messageTimestampAfterMaxMs: MARGIN_MS });
    boot(400 * DAY_MS);
    send("a");
    boot(0);
    send("b");
    sim.advance(PERIOD_MS + 2 * MARGIN_MS);
    expect(values()).toEqual([]);
  });

  it("in a segment that rolls by arrival, whether timestamps leap or stand still", () => {
    const { sim, send, log, values } = started({ segmentMs: PERIOD_MS / 2 });
    for (let month = 0; month < 50; month++) send("old", { timestamp: month * 30 * DAY_MS });
    expect(log().segments()).toHaveLength(1);
    sim.advance(PERIOD_MS - MARGIN_MS);
    send("new", { timestamp: 0 });
    sim.advance(2 * MARGIN_MS);
    expect(values()).toEqual(["new"]);
  });

  it("for min.compaction.lag.ms", () => {
    const compaction = { ...COMPACTED.compaction, lagMsMin: PERIOD_MS };
    const { sim, send, values } = started({ ...COMPACTED, compaction });
    sim.advance(2 * PERIOD_MS);
    for (const value of ["a", "b", "c"]) {
      send(value, { timestamp: 0 });
      sim.advance(200);
    }
    sim.advance(PERIOD_MS - MARGIN_MS);
    expect(values()).toEqual(["a", "b", "c"]);
    sim.advance(3 * MARGIN_MS);
    expect(values()).toEqual(["b", "c"]);
  });
});

it("a tombstone outlasts a boot far ahead", () => {
  const { sim, send, boot, log } = started(COMPACTED);
  /** Seals a segment, which starts a pass, and counts the tombstones in the first batch. */
  const compact = () => {
    for (const value of ["x", "x"]) {
      sim.advance(200);
      send(value, { key: "other" });
    }
    sim.advance(2 * MARGIN_MS);
    const batches = log().read({ offset: 0, bytesMax: 1 });
    return decodeRecords(batches).filter(({ value }) => value === null).length;
  };
  send(null);
  expect(compact()).toBe(1);
  boot(400 * DAY_MS);
  expect(compact()).toBe(1);
  sim.advance(PERIOD_MS);
  expect(compact()).toBe(0);
});

it("after an upgrade, sealed segments keep the age of their timestamps, even if the node boots far ahead", () => {
  const earlierRelease = vi.spyOn(metadata, "FEATURE_LEVEL", "get").mockReturnValue(metadata.LEVELS.safeDefaults - 1);
  const { sim, send, boot, values } = started({ segmentMs: 100 });
  send("a");
  sim.advance(PERIOD_MS / 2);
  send("b");
  shutDown(sim);
  earlierRelease.mockRestore();
  boot(400 * DAY_MS, () => sim.disk.remove("/data/ages"));
  sim.advance(PERIOD_MS / 2 - MARGIN_MS);
  expect(values()).toEqual(["a", "b"]);
  sim.advance(2 * MARGIN_MS);
  expect(values()).toEqual(["b"]);
});
