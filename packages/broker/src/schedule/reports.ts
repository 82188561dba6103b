/** Tells a producer the effect of its records. It is read from the stored batch, so a retry gets the same result. */
import { readBatches } from "@chronik/kafka-protocol";
import { DEDUP_OUTCOMES, formatDedupJobId, IGNORED_RECORD } from "@chronik/kafka-protocol/internal";
import type { RecordReport } from "../partitions/index.ts";
import type { DedupHolders } from "./dedup-holders.ts";
import type { ScheduleRequest } from "./schedule-request.ts";
import { canceledKeyIn, decodeText, jobIdIn, KEYS, visitRecords } from "./stored-records.ts";

/** @param requests Those of the batch's records. */
export function reportsIn(
  { bytes, baseOffset }: { readonly bytes: Uint8Array; readonly baseOffset: number },
  requests: readonly ScheduleRequest[],
  holders: DedupHolders,
): RecordReport[] {
  const keys = new Map<number, string>();
  for (const batch of readBatches(bytes))
    visitRecords(bytes, batch, (offset, key) => keys.set(offset, decodeText(key)));
  return requests.flatMap((request, index) => {
    const offset = baseOffset + index;
    const key = keys.get(offset);
    if (!request.reportsIgnored) return [];
    // Compaction keeps the tombstones of ignored records for delete.retention.ms.
    const isIgnored = key !== undefined && (key === KEYS.ignored(offset) || canceledKeyIn(key) !== null);
    if (request.kind !== "dedupJob") return isIgnored ? { index, message: IGNORED_RECORD } : [];
    return { index, message: key === undefined ? likelyOutcome(request, offset, holders) : outcomeOf(key, offset) };
  });
}

/**
 * The outcome of a record that compaction has removed before its retry. It can name the wrong job only if the record
 * has replaced or extended an earlier one, which has ended since.
 */
function likelyOutcome(request: ScheduleRequest & { kind: "dedupJob" }, offset: number, holders: DedupHolders): string {
  const { dedupId, isReplacing } = request;
  const own = holders.generationAt(offset);
  const generation = Math.min(own, holders.get(dedupId)?.generation ?? own);
  const outcome = generation === own || isReplacing ? DEDUP_OUTCOMES.added : DEDUP_OUTCOMES.ignored;
  return `${outcome} ${formatDedupJobId({ generation, dedupId })}`;
}

function outcomeOf(key: string, offset: number): string {
  const jobId = jobIdIn(key);
  if (jobId !== null) return `${DEDUP_OUTCOMES.added} ${jobId}`;
  const prefix = `${KEYS.ignored(offset)}:`;
  // Otherwise the record has extended the time of the holder, whose id is the key.
  return `${DEDUP_OUTCOMES.ignored} ${key.startsWith(prefix) ? key.slice(prefix.length) : key}`;
}
