import type { OffsetSpec } from "@chronik/client";
import { UsageError } from "@chronik/common";

/** @throws UsageError if `--from` is after `--until`, whatever the topic contains. */
export function rejectReversedRange(from: OffsetSpec, until: OffsetSpec): void {
  const reversed = (first: string | number, second: string | number): UsageError =>
    new UsageError(`--from (${first}) is after --until (${second}), so no record can match; swap them`);
  if (from.kind === "offset" && until.kind === "offset" && from.offset > until.offset) {
    throw reversed(from.offset, until.offset);
  }
  if (from.kind === "time" && until.kind === "time" && from.timestamp > until.timestamp) {
    throw reversed(new Date(from.timestamp).toISOString(), new Date(until.timestamp).toISOString());
  }
  if (from.kind === "end" && until.kind === "start") throw reversed(from.kind, until.kind);
}

/** Returns whether the start is after the end in some partition, and before it in none. */
export function isReversed(starts: ReadonlyMap<string, number>, ends: ReadonlyMap<string, number>): boolean {
  const lengths = [...starts].map(([key, start]) => ends.get(key)! - start);
  return lengths.some((length) => length < 0) && lengths.every((length) => length <= 0);
}
