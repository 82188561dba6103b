/** Reads one partition in pages of bounded size. `PartitionReader` decompresses a whole response at once. */
import { setImmediate } from "node:timers/promises";
import { nodeDecompression } from "@chronik/common/compression";
import {
  type DecodedRecord,
  decodeRecords,
  errorCodes,
  type FetchResponse,
  fetch,
  isControlBatch,
  ProtocolError,
  readBatches,
} from "@chronik/kafka-protocol";
import { AbortedTransactions } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { ISOLATION, type IsolationLevel } from "../topics/isolation.ts";
import { EARLIEST } from "../topics/offsets.ts";
import { findLeaders, keyOf, type TopicPartition } from "../topics/partitions.ts";
import { readOffsets } from "./queue-state.ts";

export interface RecordPage {
  readonly records: readonly DecodedRecord[];
  readonly nextOffset: number;
}

export interface PageSource extends TopicPartition {
  readonly end: number;
  /** How long a failing request is retried. */
  readonly timeoutMs: number;
  /** Default: `read_committed`. */
  readonly isolation?: IsolationLevel;
  /** Whether to continue with `read_uncommitted` at the first open transaction, instead of stopping there. */
  readonly passesOpenTransactions?: boolean;
}

type PartitionResponse = FetchResponse["responses"][number]["partitions"][number];
type Fetched = Pick<PartitionResponse, "errorCode"> & Partial<PartitionResponse>;

const FETCH_BYTES = 1024 * 1024;
const WAIT_MS_MAX = 500;
/** A page ends with the batch that takes it past this size, after decompression. */
const PAGE_BYTES = 4 * 1024 * 1024;
/** The memory that the object of a decoded record or header takes, roughly. */
const OBJECT_BYTES = 100;
/** After this many empty responses, assume that compaction removed all remaining records below the end offset. */
const EMPTY_RESPONSES_MAX = 3;

/**
 * Yields the records from `from` on.
 *
 * @param skip Returns the first offset of interest at or after an offset.
 * @throws ClientError
 */
export async function* readRecordPages(
  cluster: Cluster,
  source: PageSource,
  from: number,
  skip: (offset: number) => number,
): AsyncGenerator<RecordPage> {
  const { end, timeoutMs } = source;
  let emptyResponses = 0;
  let reading = source;
  for (let offset = skip(from); offset < end;) {
    const { fetched, isThrottled } = await withRetries(() => fetchFrom(cluster, reading, offset), { timeoutMs });
    if (fetched.errorCode === errorCodes.OFFSET_OUT_OF_RANGE) {
      const query = { timestamp: EARLIEST, isolation: "read_uncommitted" } as const;
      const starts = await withRetries(() => readOffsets(cluster, [source], query), { timeoutMs });
      // Unless retention has deleted the offset, the log has lost its end.
      if (starts.get(keyOf(source))! <= offset) return;
      offset = skip(starts.get(keyOf(source))!);
      continue;
    }
    emptyResponses = fetched.records?.length || isThrottled ? 0 : emptyResponses + 1;
    if (emptyResponses >= EMPTY_RESPONSES_MAX) return;
    for (const page of decodePages(source, fetched, offset, skip)) {
      offset = page.nextOffset;
      yield page;
      // Decompression is synchronous, and the console's other requests share the thread.
      await setImmediate();
    }
    const { lastStableOffset = -1, highWatermark = -1 } = fetched;
    const isBlocked = lastStableOffset >= 0 && lastStableOffset < highWatermark && offset >= lastStableOffset;
    if (isBlocked && source.passesOpenTransactions) reading = { ...source, isolation: "read_uncommitted" };
  }
}

/** Estimates the memory that a decoded record takes. It is more than the record takes in a send buffer. */
export function memoryOf({ key, value, headers }: Pick<DecodedRecord, "key" | "value" | "headers">): number {
  let bytes = OBJECT_BYTES + (key?.length ?? 0) + (value?.length ?? 0);
  for (const header of headers) bytes += OBJECT_BYTES + header.key.length + (header.value?.length ?? 0);
  return bytes;
}

async function fetchFrom(
  cluster: Cluster,
  { topic, partition, isolation = "read_committed" }: PageSource,
  fetchOffset: number,
): Promise<{ readonly fetched: Fetched; readonly isThrottled: boolean }> {
  const [leader] = (await findLeaders(cluster, [{ topic, partition }])).keys();
  const topics = [{ topic, partitions: [{ partition, fetchOffset, partitionMaxBytes: FETCH_BYTES }] }];
  const limits = { maxWaitMs: WAIT_MS_MAX, minBytes: 1, maxBytes: FETCH_BYTES };
  const body = { ...limits, isolationLevel: ISOLATION[isolation], topics };
  // Version 13 and later use topic ids instead of names.
  const response = await cluster.request(leader!, fetch, body, { versionMax: 12 });
  cluster.checkResponse(fetch, { topic, partition }, response);
  // A throttled response has no partitions.
  const fetched = response.responses[0]?.partitions[0] ?? { errorCode: errorCodes.NONE };
  if (fetched.errorCode !== errorCodes.OFFSET_OUT_OF_RANGE) cluster.checkResponse(fetch, { topic, partition }, fetched);
  return { fetched, isThrottled: response.throttleTimeMs > 0 };
}

function* decodePages(
  source: PageSource,
  fetched: Fetched,
  from: number,
  skip: (offset: number) => number,
): Generator<RecordPage> {
  const bytes = fetched.records ?? new Uint8Array(0);
  const aborted = new AbortedTransactions(fetched.abortedTransactions ?? []);
  let records: DecodedRecord[] = [];
  let pageBytes = 0;
  let nextOffset = from;
  for (const { header, position } of readBatches(bytes)) {
    const isVisible = !aborted.has(header) && !isControlBatch(header.attributes);
    const batchEnd = Math.min(header.baseOffset + header.lastOffsetDelta + 1, source.end);
    if (batchEnd <= nextOffset) continue;
    for (const record of isVisible ? decodeBatch(source, bytes, position, header.baseOffset) : []) {
      pageBytes += memoryOf(record);
      if (record.offset >= nextOffset && record.offset < source.end) records.push(record);
    }
    nextOffset = skip(batchEnd);
    if (pageBytes < PAGE_BYTES) continue;
    yield { records, nextOffset };
    [records, pageBytes] = [[], 0];
  }
  yield { records, nextOffset };
}

function decodeBatch(source: TopicPartition, bytes: Uint8Array, position: number, offset: number): DecodedRecord[] {
  try {
    return decodeRecords(bytes, position, { compression: nodeDecompression, lossless: true });
  } catch (cause) {
    if (!(cause instanceof ProtocolError)) throw cause;
    const message = `cannot decode the batch at offset ${offset} of ${keyOf(source)}: ${cause.message}`;
    throw new ClientError("REFUSED", message, { cause });
  }
}
