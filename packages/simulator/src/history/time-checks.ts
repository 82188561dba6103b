import type { FinalLog } from "./evidence.ts";

/** Which is the first record of a partition with this timestamp, or a later one? */
export interface TimeQuestion {
  readonly partition: number;
  readonly from: number;
}

/** −1 for both where there is none. */
export interface TimeAnswer extends TimeQuestion {
  readonly offset: number;
  readonly timestamp: number;
}

/** The times of a log's first, middle and last record, and the millisecond after the middle one. */
export function timeQuestions({ partition, records }: FinalLog): TimeQuestion[] {
  const times = records.map(({ timestamp = -1 }) => timestamp).filter((timestamp) => timestamp >= 0);
  if (times.length === 0) return [];
  const middle = times[times.length >> 1]!;
  return [times[0]!, middle, middle + 1, times.at(-1)!].map((from) => ({ partition, from }));
}

/**
 * Null where the answer fits what was read of the log. It may name what was not read: a transaction's marker, or a record that only this leader has not deleted.
 *
 * @param compacted Records that were read may be gone by now.
 */
export function whyTimeIsWrong(answer: TimeAnswer, { records }: FinalLog, compacted: boolean): string | null {
  const { partition, from, offset, timestamp } = answer;
  const said = `time ${from} in partition ${partition} leads to offset ${offset} with timestamp ${timestamp}`;
  if (offset >= 0 && timestamp < from) return `${said}, which is earlier`;
  const named = records.find((record) => record.offset === offset);
  if (named !== undefined && named.timestamp !== timestamp) return `${said}, whose record has ${named.timestamp}`;
  const first = compacted ? undefined : records.find((record) => (record.timestamp ?? -1) >= from);
  const isPassed = first !== undefined && (offset < 0 || offset > first.offset);
  return isPassed ? `${said}, and not to offset ${first.offset} with ${first.timestamp}` : null;
}
