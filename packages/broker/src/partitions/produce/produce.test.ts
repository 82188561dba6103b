import { gunzipSync, gzipSync } from "node:zlib";
import {
  type BatchHeader,
  encodeBatch,
  errorCodes,
  initProducerId,
  listOffsets,
  metadata,
  produce,
  type RecordInput,
  readBatchHeader,
  recompressBatch,
  stampCrc,
} from "@chronik/kafka-protocol";
import { beforeEach, describe, expect, it, vi } from "vitest";
import { STANDARD_TOPIC_CONFIG } from "../../config/effective-topic-config.ts";
import type { TopicConfig } from "../../config/topic-configs.ts";
import { assemblyOf } from "../../node/broker-node.ts";
import type { BatchRecompressor } from "../../ports.ts";
import { SimClient } from "../../testing/sim-client.ts";
import { SimConnection } from "../../testing/sim-connection.ts";
import { SimNode } from "../../testing/sim-node.ts";
import { Partition } from "../replica/partition.ts";

const HOUR_MS = 3_600_000;

let sim: SimNode;
let client: SimClient;
let nowMs: number;

beforeEach(() => {
  sim = new SimNode({ seed: 1 });
  sim.start();
  client = new SimClient(sim);
  client.createTopic("t");
  nowMs = 1_700_000_000_000 + sim.scheduler.nowMs();
});

const recordAt = (timestamp: number): RecordInput => ({ timestamp, key: null, value: new Uint8Array(3) });

function send(records: Uint8Array, options: { acks?: number; version?: number } = {}) {
  const topicData = [{ name: "t", partitionData: [{ index: 0, records }] }];
  const response = client.ask(
    produce,
    { acks: -1, timeoutMs: 5000, topicData, ...options },
    { version: 9, ...options },
  );
  return response?.responses[0]?.partitionResponses[0];
}

/** A topic whose batches are decompressed on another thread before they are stored. */
function decompressTopic(topicConfig: Partial<TopicConfig>): (value: string) => ReturnType<typeof send> {
  const compression = {
    compress: (_: string, bytes: Uint8Array) => gzipSync(bytes),
    decompress: (_: string, bytes: Uint8Array) => gunzipSync(bytes),
  };
  const recompressor: BatchRecompressor = {
    recompress(batch, { codec }, done) {
      const { header } = readBatchHeader(batch) as { header: BatchHeader };
      const made = recompressBatch(batch, header, { codec, compression });
      sim.scheduler.timers.set(5, () => done(made));
    },
  };
  const stored = { type: "uncompressed", gzipLevel: -1, zstdLevel: 3 } as const;
  const topicDefaults = { ...STANDARD_TOPIC_CONFIG, compression: stored, ...topicConfig };
  sim = new SimNode({ seed: 1, ports: { recompressor, decompression: compression }, options: { topicDefaults } });
  sim.start();
  client = new SimClient(sim);
  client.createTopic("t");
  return (value) => {
    const record = { timestamp: nowMs, key: null, value: new TextEncoder().encode(value) };
    return send(encodeBatch({ records: [record], compression: { codec: "gzip", with: compression } }));
  };
}

it("a request gets its response when every partition has a result, also if it has no partitions", () => {
  const records = encodeBatch({ records: [recordAt(nowMs)] });
  const resultsFor = (...indexes: number[]) => {
    const topicData = [{ name: "t", partitionData: indexes.map((index) => ({ index, records })) }];
    const response = client.ask(produce, { acks: -1, timeoutMs: 5000, topicData }, { version: 9 });
    return response?.responses[0]?.partitionResponses.map(({ errorCode, baseOffset }) => [errorCode, baseOffset]);
  };
  const unknown = [errorCodes.UNKNOWN_TOPIC_OR_PARTITION, -1];
  expect(resultsFor()).toEqual([]);
  expect(resultsFor(99, 0, 98)).toEqual([unknown, [errorCodes.NONE, 0], unknown]);
});

it("batches are stored with the topic's compression.type, and rejected if that makes them too large", () => {
  const gzipped = decompressTopic({ messageBytesMax: 1000 });
  expect(gzipped("plain to read")).toMatchObject({ errorCode: 0 });
  expect(gzipped("x".repeat(1000))).toMatchObject({ errorCode: errorCodes.MESSAGE_TOO_LARGE });
  // This client supports no compression.
  expect(client.consume("t")).toEqual(["plain to read"]);
});

it("the response has the offset of a delayed batch that is acknowledged before it is durable", () => {
  const gzipped = decompressTopic({ flushMessages: 1000 });
  expect(gzipped("first")).toMatchObject({ errorCode: 0, baseOffset: 0 });
  expect(gzipped("second")).toMatchObject({ errorCode: 0, baseOffset: 1 });
});

describe("records with out-of-range timestamps", () => {
  const nanoseconds = 1_766_000_000_000_000_000;

  it("are rejected, and identified if the request version allows", () => {
    const records = encodeBatch({ records: [recordAt(nowMs), recordAt(nanoseconds), recordAt(nowMs + 2 * HOUR_MS)] });
    const rejected = send(records);
    expect(rejected).toMatchObject({ errorCode: errorCodes.INVALID_TIMESTAMP, baseOffset: -1 });
    expect(rejected!.errorMessage).toContain("timestamps are milliseconds since 1970");
    expect(rejected!.recordErrors.map(({ batchIndex }) => batchIndex)).toEqual([1, 2]);
    expect(send(records, { version: 7 })).toMatchObject({ errorCode: errorCodes.INVALID_TIMESTAMP });
    expect(send(encodeBatch({ records: [recordAt(nowMs + HOUR_MS / 2), recordAt(-1), recordAt(5)] }))).toMatchObject({
      errorCode: 0,
    });
  });

  it("do not stop a node that already stores them: it checkpoints, restarts and finds them", () => {
    const { producerId, producerEpoch } = client.ask(initProducerId, { transactionalId: null })!;
    const batch = encodeBatch({ records: [recordAt(nanoseconds)], producerId, producerEpoch, baseSequence: 0 });
    // As accepted by an earlier version without this check.
    appendUnread(batch, nanoseconds);
    sim.advance(200_000);
    sim.cutPower();
    sim.start();
    sim.eventually(() => client.offset("t", nanoseconds - 1024) === 0);
    expect(sim.fatal).toEqual([]);
    const topics = [{ name: "t", partitions: [{ partitionIndex: 0, timestamp: -3 }] }];
    const latest = client.ask(listOffsets, { replicaId: -1, topics }, { version: 7 })!.topics[0]!.partitions[0];
    expect(latest).toMatchObject({ errorCode: 0, offset: 0, timestamp: nanoseconds });
    expect(client.consume("t")).toHaveLength(1);
  });
});

describe("an idempotent producer whose first batch is rejected before the append", () => {
  const text = new TextEncoder();

  /** The first batches of a new producer for a non-empty topic. */
  function firstBatches(): Uint8Array[] {
    client.produceAcked("t", ["of another"]);
    const { producerId, producerEpoch } = client.ask(initProducerId, { transactionalId: null })!;
    return ["first", "second"].map((value, baseSequence) =>
      encodeBatch({
        records: [{ timestamp: nowMs, key: null, value: text.encode(value) }],
        producerId,
        producerEpoch,
        baseSequence,
      }),
    );
  }

  it("can retry it, because the next in-flight batch was not accepted in its place", () => {
    const [first, second] = firstBatches();
    const corrupt = first!.slice();
    corrupt[corrupt.length - 2]! ^= 1;
    expect(send(corrupt)).toMatchObject({ errorCode: errorCodes.CORRUPT_MESSAGE });
    expect(send(second!)).toMatchObject({ errorCode: errorCodes.LEADER_NOT_AVAILABLE });
    expect(send(first!)).toMatchObject({ errorCode: 0 });
    expect(send(second!)).toMatchObject({ errorCode: 0 });
    expect(client.consume("t")).toEqual(["of another", "first", "second"]);
  });

  it("can continue without it", () => {
    const [first, second] = firstBatches();
    first![first!.length - 2]! ^= 1;
    expect(send(first!)).toMatchObject({ errorCode: errorCodes.CORRUPT_MESSAGE });
    expect(send(second!)).toMatchObject({ errorCode: errorCodes.LEADER_NOT_AVAILABLE });
    expect(send(second!)).toMatchObject({ errorCode: 0 });
  });
});

/** Appends a batch without validation. */
function appendUnread(bytes: Uint8Array, maxTimestamp: number): void {
  const { topicId } = client.ask(metadata, { topics: [{ name: "t" }] })!.topics[0]!;
  const partition = assemblyOf(sim.node)!.services.replicas.partition(topicId, 0);
  const read = readBatchHeader(bytes);
  if (!read.ok) throw new Error(read.problem);
  const batch = { ...read.header, bytes, recordCount: read.header.recordsCount, maxTimestamp };
  expect(partition!.append(batch, { acks: "leader", deadlineMs: Infinity }, () => {}).kind).toBe("appended");
}

it("a request with acks=0 has no deadline, whose expiry would close the connection", () => {
  const connection = new SimConnection(sim);
  const append = vi.spyOn(Partition.prototype, "append");
  const topicData = [
    { name: "t", partitionData: [{ index: 0, records: encodeBatch({ records: [recordAt(nowMs)] }) }] },
  ];
  connection.send(produce, { acks: 0, timeoutMs: 1, topicData }, 9);
  expect(append.mock.calls[0]![1].deadlineMs).toBeGreaterThan(sim.scheduler.nowMs() + HOUR_MS);
  sim.advance(1000);
  expect(connection.closeReason).toBeNull();
});

describe("malformed records", () => {
  it("are rejected with the first bad record, even with acks=0", () => {
    const broken = encodeBatch({ records: [recordAt(nowMs), recordAt(nowMs)] });
    broken[broken.length - 10]! = 99;
    stampCrc(broken, 0, broken.length);
    const rejected = send(broken);
    expect(rejected).toMatchObject({ errorCode: errorCodes.INVALID_RECORD, recordErrors: [{ batchIndex: 1 }] });
    expect(send(broken, { acks: 0 })).toBeUndefined();
    expect(client.consume("t")).toEqual([]);
  });
});

it("a current record is found by timestamp, whatever the producer put in the batch header", () => {
  const batch = encodeBatch({ records: [recordAt(1_577_836_800_000), recordAt(nowMs)] });
  new DataView(batch.buffer).setBigInt64(35, 1_577_836_800_000n);
  stampCrc(batch, 0, batch.length);
  expect(send(batch)).toMatchObject({ errorCode: 0 });
  expect(client.offset("t", nowMs - 1000)).toBe(1);
});

it("rejects acks=all and acks=1 while an imported cluster awaits its replicas", () => {
  sim = new SimNode({ seed: 1, options: { replicationFactorDefault: 3 } });
  sim.start();
  client = new SimClient(sim);
  client.ask(metadata, { topics: [{ name: "t" }], allowAutoTopicCreation: true });
  const errorWith = (acks: number) => send(encodeBatch({ records: [recordAt(nowMs)] }), { acks })?.errorCode;
  client.configure("broker", "", { "min.insync.replicas": 2 });
  client.configure("broker", "", { "cluster.expected.size": 3 });
  expect(errorWith(-1)).toBe(errorCodes.NONE);
  client.configure("broker", "", { "cluster.await.replicas": true });
  expect([errorWith(-1), errorWith(1)]).toEqual([errorCodes.NOT_ENOUGH_REPLICAS, errorCodes.NOT_ENOUGH_REPLICAS]);
  client.configure("broker", "", { "cluster.expected.size": 1 });
  expect(errorWith(-1)).toBe(errorCodes.NONE);
});
