import {
  type Cluster,
  type ConsumedRecord,
  keyOf,
  type OffsetGaps,
  PartitionReader,
  type PartitionReaderOptions,
  readOffsetGaps,
  type TopicPartition,
} from "@chronik/client";
import { offsetBefore } from "@chronik/kafka-protocol/internal";
import type { Interruption } from "../interruption.ts";

export interface LastRecordsOptions extends PartitionReaderOptions {
  readonly count: number;
  /** By `keyOf`. */
  readonly starts: ReadonlyMap<string, number>;
  readonly ends: ReadonlyMap<string, number>;
  /** Reading stops on a signal, and the returned records are then incomplete. */
  readonly interruption: Interruption;
}

/** Factor by which to widen the search if offsets have no records because of compaction or transaction markers. */
const SPAN_GROWTH_FACTOR = 8;

/** Returns the newest records across all partitions, oldest first. */
export async function readLastRecords(
  cluster: Cluster,
  partitions: readonly TopicPartition[],
  options: LastRecordsOptions,
): Promise<ConsumedRecord[]> {
  const gaps = await readOffsetGaps(cluster, partitions);
  const tails = await Promise.all(partitions.map((partition) => readTail(cluster, partition, gaps, options)));
  return newestOf(tails, options.count);
}

async function readTail(
  cluster: Cluster,
  partition: TopicPartition,
  gaps: OffsetGaps,
  { count, starts, ends, interruption, ...options }: LastRecordsOptions,
): Promise<ConsumedRecord[]> {
  const start = starts.get(keyOf(partition))!;
  const end = ends.get(keyOf(partition))!;
  for (let span = count; ; span *= SPAN_GROWTH_FACTOR) {
    const from = Math.max(start, offsetBefore(gaps.get(keyOf(partition)), end, span));
    const records: ConsumedRecord[] = [];
    const reader = new PartitionReader(cluster, [{ ...partition, offset: from, end }], options);
    while (!reader.isDone) {
      if (interruption.signal !== null) return [];
      for (const record of await reader.next()) records.push(record);
      if (records.length > count) records.splice(0, records.length - count);
    }
    if (records.length >= count || from === start) return records;
  }
}

/** Merges the tails of the partitions by timestamp, preserving the order within each partition. */
export function newestOf(tails: readonly (readonly ConsumedRecord[])[], count: number): ConsumedRecord[] {
  const rest = tails.map((tail) => [...tail]).filter((tail) => tail.length > 0);
  const newest: ConsumedRecord[] = [];
  while (newest.length < count && rest.length > 0) {
    const tail = rest.reduce((best, other) => (other.at(-1)!.timestamp > best.at(-1)!.timestamp ? other : best));
    newest.push(tail.pop()!);
    if (tail.length === 0) rest.splice(rest.indexOf(tail), 1);
  }
  return newest.reverse();
}
