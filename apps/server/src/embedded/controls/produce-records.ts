import { partitionOf } from "@chronik/client";
import { encodeBatch, initProducerId, produce, type RecordInput } from "@chronik/kafka-protocol";
import type { RecordFields, RecordToProduce } from "../types.ts";
import { formatValue, invalid } from "./control-error.ts";
import { expectOptions } from "./known-options.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { expectInteger } from "./named.ts";
import { expectNoError, withRetries } from "./retry.ts";
import { partitionsOf } from "./topic-partitions.ts";

/** The last version that identifies topics by name. */
const VERSION = 12;
const TIMEOUT_MS = 30_000;
/** Kafka's default batch size limit is 1 MB. */
const BATCH_BYTES_MAX = 512 * 1024;
const RECORD_BYTES = 32;

type Bytes = Uint8Array | null;

/** Resolves when all records are written. Preserves their order within each partition. */
export async function produceRecords(
  { nodes, signal }: { readonly nodes: LocalNodes; readonly signal: AbortSignal },
  topic: string,
  records: readonly RecordToProduce[],
): Promise<void> {
  const count = (await withRetries(signal, () => partitionsOf(nodes, topic))).length;
  const byPartition = new Map<number, RecordInput[]>();
  let withoutKey = 0;
  for (const record of records) {
    const fields = fieldsOf(record);
    const input = encodeRecord(fields);
    const partition = fields.partition ?? (input.key === null ? withoutKey++ % count : partitionOf(input.key, count));
    if (expectInteger("partition", partition, 0) >= count)
      throw invalid(`topic ${topic} has no partition ${partition}: it has ${count}, numbered from 0`);
    byPartition.getOrInsert(partition, []).push(input);
  }
  // Use an idempotent producer so that retries create no duplicates.
  const producer = await withRetries(signal, () => identify(nodes));
  for (const [partition, inputs] of byPartition) {
    let baseSequence = 0;
    for (const batch of batchesOf(inputs)) {
      const bytes = encodeBatch({ records: batch, ...producer, baseSequence });
      await withRetries(signal, () => append(nodes, { topic, partition, bytes }));
      baseSequence += batch.length;
    }
  }
}

async function identify(nodes: LocalNodes): Promise<{ readonly producerId: number; readonly producerEpoch: number }> {
  const response = await nodes.requestAny(initProducerId, { transactionalId: null, transactionTimeoutMs: TIMEOUT_MS });
  expectNoError("cannot obtain a producer id", response);
  return response;
}

interface Append {
  readonly topic: string;
  readonly partition: number;
  readonly bytes: Uint8Array;
}

async function append(nodes: LocalNodes, { topic, partition, bytes }: Append): Promise<void> {
  const { leader } = (await partitionsOf(nodes, topic))[partition]!;
  // Copy the batch, because the node writes the offsets into it.
  const partitionData = [{ index: partition, records: bytes.slice() }];
  const body = { acks: -1, timeoutMs: TIMEOUT_MS, topicData: [{ name: topic, partitionData }] };
  const response = await nodes.request(leader, produce, body, VERSION);
  expectNoError(`cannot produce to ${topic}-${partition}`, response.responses[0]!.partitionResponses[0]!);
}

function* batchesOf(records: readonly RecordInput[]): Generator<readonly RecordInput[]> {
  let batch: RecordInput[] = [];
  let bytes = 0;
  for (const record of records) {
    const recordBytes = RECORD_BYTES + (record.key?.length ?? 0) + (record.value?.length ?? 0);
    if (batch.length > 0 && bytes + recordBytes > BATCH_BYTES_MAX) {
      yield batch;
      batch = [];
      bytes = 0;
    }
    batch.push(record);
    bytes += recordBytes;
  }
  if (batch.length > 0) yield batch;
}

/** @throws ControlError if the value is not a record. */
export function fieldsOf(record: RecordToProduce): RecordFields {
  if (typeof record === "string" || record instanceof Uint8Array) return { value: record };
  if (typeof record !== "object" || record === null || Array.isArray(record))
    throw invalid(
      `a record must be text, bytes, or an object like { key: "a", value: "1" }; got ${formatValue(record)}`,
    );
  // Client messages have extra fields, which are allowed. Without `value`, an unknown field may be a misspelling of it.
  if (!("value" in record)) expectOptions("a record", record);
  return record;
}

/** @throws ControlError if a field has the wrong type. */
export function encodeRecord({ key, value, headers = {}, timestamp = Date.now() }: RecordFields): RecordInput {
  return {
    key: bytesOf(key, "key"),
    value: bytesOf(value, "value"),
    headers: Object.entries(headers).flatMap(([name, values]) =>
      [values].flat().map((each) => ({ key: name, value: bytesOf(each, `header ${name}`) })),
    ),
    timestamp: expectInteger("timestamp", Number(timestamp), 0),
  };
}

function bytesOf(content: string | Uint8Array | null | undefined, what: string): Bytes {
  if (content === null || content === undefined) return null;
  if (typeof content === "string") return Buffer.from(content);
  if (content instanceof Uint8Array) return content;
  throw invalid(`a record's ${what} must be text or bytes, not ${typeof content}; use JSON.stringify()`);
}
