/** The names that `@chronik/queue` and the tools that inspect a queue share. */
import { errorCodes } from "@chronik/kafka-protocol";

/** A queue is a topic and the share group that works on it. */
export interface QueueName {
  readonly topic: string;
  readonly group: string;
}

/** The record headers that only a queue uses. Values are UTF-8 text. */
export const QUEUE_HEADERS = {
  name: "chronik-job-name",
  /** The job's own maximum number of attempts. */
  attempts: "chronik-attempts",
  /** The job's own backoff, as the JSON object `{ type, delay, maxDelay? }`. */
  backoff: "chronik-backoff",
  /** The jitter of that backoff, from 0 to 1. */
  jitter: "chronik-backoff-jitter",
  /** Asks the worker to store the job's outcome. The value is the run id, which tells apart jobs with the same id. */
  keepOutcome: "chronik-keep-outcome",
  /** Milliseconds for which the job's id stays taken after it has completed, and after it has failed, as `0,300000`. */
  keepIdMs: "chronik-keep-id-ms",
  /** Set by the broker on a job that holds its id until it has finished: the version with which to free the id. */
  idVersion: "chronik-id-version",
  /** On a job that keeps its outcome: a value that is unique to its last redrive. */
  redriveId: "chronik-redrive-id",
  /** Number of attempts that earlier copies of a retried job have used. */
  attemptsMade: "chronik-attempts-made",
  /** The only group that runs the record. The workers of other groups accept it without running it. */
  group: "chronik-group",
  /** The id of the first copy of a retried job. */
  originalId: "chronik-original-id",
  /** Present if that id was chosen by the producer, although it has the form of a position. */
  customId: "chronik-custom-id",
  /** The job's key, if the record has a unique key instead, so that compaction removes no other job for it. */
  originalKey: "chronik-original-key",
  /** On a dead letter, the stack trace of the last error. */
  errorStack: "chronik-error-stack",
} as const;

/** The errors of a request for a schedule topic that show that there is none. */
export const NO_SCHEDULE_TOPIC: ReadonlySet<number | undefined> = new Set([
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  // The queue's name leaves no space for the suffix.
  errorCodes.INVALID_TOPIC_EXCEPTION,
]);

export function scheduleTopicOf(topic: string): string {
  return `${topic}.scheduled`;
}

export { outcomeTopicOf } from "@chronik/kafka-protocol/internal";
