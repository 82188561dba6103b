import type { ShareFetchResponse } from "@chronik/kafka-protocol";
import type { PolledRecord } from "../../history/operation.ts";
import { FetchedRecords } from "../fetched-records.ts";

export type FetchedPartition = ShareFetchResponse["responses"][number]["partitions"][number];

/**
 * Returns the records that a ShareFetch acquired, and reports ranges that a broker must never send. The response may
 * contain other records too, since batches are sent whole.
 */
export function acquiredRecords(
  { partitionIndex, records: bytes, acquiredRecords: ranges }: FetchedPartition,
  report: (name: string, detail: string) => void,
): PolledRecord[] {
  const isOrdered = ranges.every(
    ({ firstOffset, lastOffset }, at) => firstOffset <= lastOffset && firstOffset > (ranges[at - 1]?.lastOffset ?? -1),
  );
  if (!isOrdered) report("overlapping-ranges", `-${partitionIndex}: ${JSON.stringify(ranges)}`);
  // The response has neither a high watermark nor aborted transactions: the broker applies the isolation level.
  const unbounded = { highWatermark: Number.POSITIVE_INFINITY, lastStableOffset: -1, abortedTransactions: null };
  const { records } = new FetchedRecords(false, report).decode({ partitionIndex, records: bytes, ...unbounded }, 0);
  return records.filter(({ offset }) =>
    ranges.some((range) => offset >= range.firstOffset && offset <= range.lastOffset),
  );
}
