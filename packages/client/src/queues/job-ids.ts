/** The forms of job ids, and how long a job keeps its id. */
import type { RecordHeader } from "@chronik/kafka-protocol";
import { parseDedupJobId, parseKeepIdTimes, RETRY_ID_PREFIX } from "@chronik/kafka-protocol/internal";
import { textOf } from "./dead-letter-headers.ts";
import { QUEUE_HEADERS } from "./names.ts";

/** A position, and the ids of a dead letter, of a delayed job without an id, and of a scheduled retry. */
const GENERATED_ID = new RegExp(
  `^(?:(?:0|[1-9]\\d*):(?:0|[1-9]\\d*)|dead-\\d+-\\d+|unnamed:\\d+:\\d+|${RETRY_ID_PREFIX}[0-9a-f]{32})$`,
);

/** Returns whether the queue or the broker can give this id to a job, whatever the job's producer has chosen. */
export function isGeneratedId(id: string): boolean {
  return GENERATED_ID.test(id) || parseDedupJobId(id) !== null;
}

/**
 * Returns how long a job's id stays taken if that does not depend on how the job ends, as by default. The time then
 * also applies after its retry is canceled or its dead letter is discarded. Otherwise returns null.
 */
export function fixedKeepMs(headers: readonly RecordHeader[]): number | null {
  const times = parseKeepIdTimes(textOf(headers, QUEUE_HEADERS.keepIdMs));
  return times !== null && times.completedMs > 0 && times.completedMs === times.failedMs ? times.failedMs : null;
}

/** Returns the version with which a job's id is freed, or null if the job does not hold its id. */
export function idVersionIn(headers: readonly RecordHeader[]): string | null {
  return textOf(headers, QUEUE_HEADERS.idVersion)?.match(/^\d{1,15}$/)?.[0] ?? null;
}
