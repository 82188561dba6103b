/**
 * Reads all records up to the high watermark, and marks those that `read_committed` consumers do not receive.
 *
 * Below the last stable offset, a `read_committed` fetch lists the aborted transactions. From there on, only a
 * `read_uncommitted` fetch returns records, and the result of each transaction has to be looked up.
 */
import { AbortedTransactions, type Cluster } from "@chronik/client";
import { nodeDecompression } from "@chronik/common/compression";
import {
  type DecodedRecord,
  decodeRecords,
  errorCodes,
  isControlBatch,
  ProtocolError,
  readBatches,
} from "@chronik/kafka-protocol";
import type { TransactionMark } from "../../../api.ts";
import { type FetchedPartition, type FetchOptions, type FetchPosition, fetchFrom } from "./fetching.ts";
import { findTransactionMarks } from "./transaction-marks.ts";

export interface MarkedRecord extends DecodedRecord {
  readonly leaderEpoch?: number;
  readonly transaction?: TransactionMark;
}

export interface MarkedPartition extends FetchedPartition {
  /** By base offset. Present only if the batches were fetched at `read_uncommitted`. */
  readonly marks?: ReadonlyMap<number, TransactionMark>;
}

interface MarkedBatch {
  readonly records: readonly MarkedRecord[];
  readonly nextOffset: number;
  /** Number of offsets before `nextOffset` that are omitted because the batch cannot be decoded. */
  readonly unreadableCount: number;
  readonly leaderEpoch: number;
}

interface MarkedFetchOptions extends Omit<FetchOptions, "isolation"> {
  /** Decides whether to read a partition beyond its last stable offset. Default: always. */
  readonly mayReadUnstable?: (found: FetchedPartition) => boolean;
}

export async function fetchMarked(
  cluster: Cluster,
  leader: number,
  ranges: readonly FetchPosition[],
  { mayReadUnstable = () => true, ...options }: MarkedFetchOptions,
): Promise<{ readonly partitions: readonly MarkedPartition[]; readonly isThrottled: boolean }> {
  const stable = await fetchFrom(cluster, leader, ranges, { ...options, isolation: "read_committed" });
  const partitions = new Map<number, MarkedPartition>(stable.partitions.map((found) => [found.partitionIndex, found]));
  const blocked = ranges.filter(({ partition, offset }) => {
    const found = partitions.get(partition);
    if (found?.errorCode !== errorCodes.NONE) return false;
    return offset >= found.lastStableOffset && offset < found.highWatermark && mayReadUnstable(found);
  });
  if (blocked.length === 0) return stable;
  const unstable = await fetchFrom(cluster, leader, blocked, { ...options, waitMs: 0, isolation: "read_uncommitted" });
  for (const found of unstable.partitions) {
    const marks = await findTransactionMarks({ cluster, leader, topic: options.topic }, found);
    partitions.set(found.partitionIndex, { ...found, marks });
  }
  return { partitions: [...partitions.values()], isThrottled: stable.isThrottled || unstable.isThrottled };
}

/** Yields the records of each batch and the offset after it. Control batches have no records. */
export function* batchesIn(
  { records, abortedTransactions, marks }: MarkedPartition,
  from: number,
): Generator<MarkedBatch, void, undefined> {
  const bytes = records ?? new Uint8Array(0);
  const aborted = new AbortedTransactions(abortedTransactions ?? []);
  for (const { header, position } of readBatches(bytes)) {
    const transaction = aborted.has(header) ? "aborted" : marks?.get(header.baseOffset);
    const all = isControlBatch(header.attributes) ? [] : readable(bytes, position);
    const wanted = all?.filter(({ offset }) => offset >= from) ?? [];
    const nextOffset = header.baseOffset + header.lastOffsetDelta + 1;
    const leaderEpoch = header.partitionLeaderEpoch;
    yield {
      records: wanted.map((record) => ({ ...record, leaderEpoch, ...(transaction && { transaction }) })),
      nextOffset,
      unreadableCount: all === null ? Math.max(0, nextOffset - Math.max(from, header.baseOffset)) : 0,
      leaderEpoch,
    };
  }
}

/** Returns null for a batch that cannot be decompressed. */
function readable(bytes: Uint8Array, position: number): readonly DecodedRecord[] | null {
  try {
    return decodeRecords(bytes, position, { compression: nodeDecompression });
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}
