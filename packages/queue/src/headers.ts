import { SCHEDULE_HEADERS } from "@chronik/kafka-protocol/internal";

/** The record headers that only the queue uses. Values are UTF-8 text. */
export const QUEUE_HEADERS = {
  name: "chronik-job-name",
  /** The job's own maximum number of attempts. */
  attempts: "chronik-attempts",
  /** The job's own backoff, as the JSON object `{ type, delay, maxDelay? }`. */
  backoff: "chronik-backoff",
  /** Number of attempts that earlier copies of a retried job have used. */
  attemptsMade: "chronik-attempts-made",
  /** The only group that runs the record. The workers of other groups accept it without running it. */
  group: "chronik-group",
  /** The id of the first copy of a retried job. */
  originalId: "chronik-original-id",
  /** The job's key, if the record has a unique key instead, so that compaction removes no other job for it. */
  originalKey: "chronik-original-key",
  /** On a dead letter, the stack trace of the last error. */
  errorStack: "chronik-error-stack",
} as const;

/** The headers that callers neither see nor set. The stack trace is for the workers of a dead-letter topic. */
export const RESERVED_HEADERS: ReadonlySet<string> = new Set(
  [...Object.values(QUEUE_HEADERS), ...Object.values(SCHEDULE_HEADERS)].filter(
    (name) => name !== QUEUE_HEADERS.errorStack,
  ),
);
