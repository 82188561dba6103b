/** Tells a producer the effect of its records. It is read from the stored batch, so a retry gets the same result. */
import { readBatches } from "@chronik/kafka-protocol";
import { DEDUP_OUTCOMES, IGNORED_RECORD } from "@chronik/kafka-protocol/internal";
import type { RecordReport } from "../partitions/index.ts";
import { decodeText, jobIdIn, KEYS, visitRecords } from "./stored-records.ts";

/** `ignored` asks whether a record had no effect, and `holder` which job holds its deduplication id. */
export type Report = "ignored" | "holder" | null;

/** Compaction keeps the tombstones of ignored records for delete.retention.ms. */
export function reportsIn(bytes: Uint8Array, baseOffset: number, wanted: readonly Report[]): RecordReport[] {
  const reports: RecordReport[] = [];
  for (const batch of readBatches(bytes)) {
    visitRecords(bytes, batch, (offset, keyBytes, value) => {
      const index = offset - baseOffset;
      if (wanted[index] === "holder") reports.push({ index, message: outcomeOf(decodeText(keyBytes), offset) });
      else if (wanted[index] === "ignored" && value === null && decodeText(keyBytes) === KEYS.ignored(offset)) {
        reports.push({ index, message: IGNORED_RECORD });
      }
    });
  }
  return reports;
}

function outcomeOf(key: string, offset: number): string {
  const jobId = jobIdIn(key);
  if (jobId !== null) return `${DEDUP_OUTCOMES.added} ${jobId}`;
  const prefix = `${KEYS.ignored(offset)}:`;
  // Otherwise the record has extended the time of the holder, whose id is the key.
  return `${DEDUP_OUTCOMES.ignored} ${key.startsWith(prefix) ? key.slice(prefix.length) : key}`;
}
