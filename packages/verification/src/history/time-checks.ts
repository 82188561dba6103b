import type { FinalLog } from "./evidence.ts";

/** A query for the first record of a partition whose timestamp is at least `from`. */
export interface TimeQuery {
  readonly partition: number;
  readonly from: number;
}

/** Both fields are −1 if there is no such record. */
export interface TimeResult extends TimeQuery {
  readonly offset: number;
  readonly timestamp: number;
}

/**
 * Returns queries for the timestamps of the first, middle and last record, and for one millisecond after the middle
 * one.
 */
export function timeQueries({ partition, records }: FinalLog): TimeQuery[] {
  const times = records.map(({ timestamp = -1 }) => timestamp).filter((timestamp) => timestamp >= 0);
  if (times.length === 0) return [];
  const middle = times[times.length >> 1]!;
  return [times[0]!, middle, middle + 1, times.at(-1)!].map((from) => ({ partition, from }));
}

/**
 * Returns why the result contradicts the log that was read, or null. The result may name an offset that was not read: a
 * transaction marker, or a record that only this leader has not deleted.
 *
 * @param compacted Whether records that were read may have been removed since.
 */
export function whyTimeIsWrong(result: TimeResult, { records }: FinalLog, compacted: boolean): string | null {
  const { partition, from, offset, timestamp } = result;
  const summary = `time ${from} in partition ${partition} leads to offset ${offset} with timestamp ${timestamp}`;
  if (offset >= 0 && timestamp < from) return `${summary}, which is earlier`;
  const named = records.find((record) => record.offset === offset);
  if (named !== undefined && named.timestamp !== timestamp) return `${summary}, whose record has ${named.timestamp}`;
  const first = compacted ? undefined : records.find((record) => (record.timestamp ?? -1) >= from);
  const isPassed = first !== undefined && (offset < 0 || offset > first.offset);
  return isPassed ? `${summary}, and not to offset ${first.offset} with ${first.timestamp}` : null;
}
