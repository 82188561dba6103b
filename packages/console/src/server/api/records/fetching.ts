import { AbortedTransactions, type Cluster, ISOLATION } from "@chronik/client";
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

/** An offset range of a partition, read forward. */
export interface OffsetRange {
  readonly partition: number;
  /** The next offset to read. */
  offset: number;
  /** Exclusive. */
  readonly end: number;
}

export type FetchedPartition = FetchResponse["responses"][number]["partitions"][number];

export interface FetchOptions {
  readonly topic: string;
  /** How long the broker may wait for records. */
  readonly waitMs: number;
  /** Default: {@link PARTITION_BYTES}. The first batch is returned regardless of its size. */
  readonly partitionBytes?: number;
}

const PARTITION_BYTES = 1024 * 1024;
const RESPONSE_BYTES = 8 * 1024 * 1024;

/** Fetches from a leader at `read_committed`, without a consumer group. */
export async function fetchFrom(
  cluster: Cluster,
  leader: number,
  ranges: readonly Pick<OffsetRange, "partition" | "offset">[],
  { topic, waitMs, partitionBytes = PARTITION_BYTES }: FetchOptions,
): Promise<{ readonly partitions: readonly FetchedPartition[]; readonly isThrottled: boolean }> {
  const partitions = ranges.map(({ partition, offset }) => {
    return { partition, fetchOffset: offset, partitionMaxBytes: partitionBytes };
  });
  const limits = { maxWaitMs: waitMs, minBytes: 1, maxBytes: RESPONSE_BYTES };
  const body = { ...limits, isolationLevel: ISOLATION.read_committed, topics: [{ topic, partitions }] };
  // Version 13 and later identify topics by id.
  const response = await cluster.request(leader, fetch, body, { versionMax: 12 });
  if (response.errorCode !== errorCodes.NONE) throw cluster.responseError(fetch, `topic ${topic}`, response.errorCode);
  return { partitions: response.responses[0]?.partitions ?? [], isThrottled: response.throttleTimeMs > 0 };
}

/** Yields the records of each batch and the offset after it. Control batches and aborted batches have no records. */
export function* batchesIn(
  { records, abortedTransactions }: FetchedPartition,
  from: number,
): Generator<{ readonly records: readonly DecodedRecord[]; readonly nextOffset: number }, void, undefined> {
  const bytes = records ?? new Uint8Array(0);
  const aborted = new AbortedTransactions(abortedTransactions ?? []);
  for (const { header, position } of readBatches(bytes)) {
    const isLeftOut = aborted.has(header) || isControlBatch(header.attributes);
    const all = isLeftOut ? [] : readable(bytes, position);
    const nextOffset = header.baseOffset + header.lastOffsetDelta + 1;
    yield { records: all.filter(({ offset }) => offset >= from), nextOffset };
  }
}

/** Returns no records for a batch that cannot be decompressed. */
function readable(bytes: Uint8Array, position: number): readonly DecodedRecord[] {
  try {
    return decodeRecords(bytes, position, { compression: nodeDecompression });
  } catch (error) {
    if (error instanceof ProtocolError) return [];
    throw error;
  }
}
