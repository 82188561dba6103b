import { AbortedTransactions, ISOLATION, type IsolationLevel } from "@chronik/client";
import { nodeDecompression } from "@chronik/common/compression";
import { type DecodedRecord, decodeRecords, fetch, isControlBatch, readBatches } from "@chronik/kafka-protocol";
import type { StoredRecord } from "../types.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { expectNoError, withRetries } from "./retry.ts";
import type { Testbed } from "./testbed.ts";
import { type ReadablePart, readableParts } from "./topic-offsets.ts";
import { type PartitionLocation, partitionsOf } from "./topic-partitions.ts";

/** The last version that identifies topics by name. */
const VERSION = 12;
const BYTES_MAX = 8 * 1024 * 1024;
const WAIT_MS = 500;

/** Reads all records that are visible at this isolation level, ordered by partition and offset. */
export function readRecords(
  { nodes, signal }: Pick<Testbed, "nodes" | "signal">,
  topic: string,
  isolation: IsolationLevel,
): Promise<StoredRecord[]> {
  return withRetries(signal, async () => {
    const records: StoredRecord[] = [];
    for (const part of await readableParts(nodes, await partitionsOf(nodes, topic), isolation)) {
      for (const record of await readPart(nodes, part, isolation)) records.push(record);
    }
    return records;
  });
}

async function readPart(nodes: LocalNodes, part: ReadablePart, isolation: IsolationLevel): Promise<StoredRecord[]> {
  const { partition, start, end } = part;
  const records: StoredRecord[] = [];
  let offset = start;
  while (offset < end) {
    const { decoded, nextOffset } = await readSome(nodes, part, { fetchOffset: offset, isolation });
    for (const record of decoded) {
      if (record.offset >= offset && record.offset < end) records.push(new ReadRecord(partition, record));
    }
    offset = nextOffset;
  }
  return records;
}

async function readSome(
  nodes: LocalNodes,
  { topic, partition, leader }: PartitionLocation,
  { fetchOffset, isolation }: { readonly fetchOffset: number; readonly isolation: IsolationLevel },
): Promise<{ decoded: readonly DecodedRecord[]; nextOffset: number }> {
  const partitions = [{ partition, fetchOffset, partitionMaxBytes: BYTES_MAX }];
  const limits = { maxWaitMs: WAIT_MS, minBytes: 1, maxBytes: BYTES_MAX, isolationLevel: ISOLATION[isolation] };
  const response = await nodes.ask(leader, fetch, { ...limits, topics: [{ topic, partitions }] }, VERSION);
  const found = response.responses[0]!.partitions[0]!;
  expectNoError(`partition ${topic}-${partition} cannot be read`, found);
  const bytes = found.records ?? new Uint8Array();
  const aborted = new AbortedTransactions(found.abortedTransactions ?? []);
  const decoded: DecodedRecord[] = [];
  let nextOffset = fetchOffset;
  for (const { header, position } of readBatches(bytes)) {
    nextOffset = header.baseOffset + header.lastOffsetDelta + 1;
    if (aborted.has(header) || isControlBatch(header.attributes)) continue;
    for (const record of decodeRecords(bytes, position, { compression: nodeDecompression })) decoded.push(record);
  }
  return { decoded, nextOffset };
}

/** The raw bytes are getters, so they are left out when a record is printed or compared. */
class ReadRecord implements StoredRecord {
  readonly partition: number;
  readonly offset: number;
  readonly timestamp: number;
  readonly key: string | null;
  readonly value: string | null;
  readonly headers: Readonly<Record<string, string | null>>;
  readonly #record: DecodedRecord;

  constructor(partition: number, record: DecodedRecord) {
    this.partition = partition;
    this.offset = record.offset;
    this.timestamp = record.timestamp;
    this.key = text(record.key);
    this.value = text(record.value);
    this.headers = Object.fromEntries(record.headers.map(({ key, value }) => [key, text(value)]));
    this.#record = record;
  }

  get keyBytes(): Uint8Array | null {
    return this.#record.key;
  }

  get valueBytes(): Uint8Array | null {
    return this.#record.value;
  }
}

function text(bytes: Uint8Array | null): string | null {
  return bytes === null ? null : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString();
}
