/** The configurations and record headers by which the broker recognizes a job queue (ADR 58). */

/** Topic configuration. `true` makes the topic a queue, whose retention stops at the oldest unfinished job. */
export const QUEUE_ENABLE = "chronik.queue.enable";
/** Group configuration: the queues that the share group works on. */
export const QUEUE_TOPICS = "chronik.queue.topics";
/** Group configuration: the topics from which the share group acquires no records. */
export const QUEUE_PAUSED_TOPICS = "chronik.queue.paused.topics";

/** The start of the job id under which a worker schedules the retry of a job. */
export const RETRY_ID_PREFIX = "retry:";

/** The headers of a retry that the broker reads. */
export const RETRY_HEADERS = {
  /** The id of the job that is retried. */
  originalId: "chronik-original-id",
  /** The only group that runs the record. */
  group: "chronik-group",
  /** Set by the broker on a job that holds its id until it has finished: the version with which to free that id. */
  idVersion: "chronik-id-version",
  /** Milliseconds for which the job's id stays taken after it has completed, and after it has failed, as `0,300000`. */
  keepIdMs: "chronik-keep-id-ms",
} as const;

/** The end of an id that is held until its job has finished. It is later than every due time. */
export const UNTIL_FINISHED_MS: number = 2 ** 43;

/** How long a job's id stays taken after the job has finished. */
export interface KeepIdTimes {
  readonly completedMs: number;
  readonly failedMs: number;
}

/** Parses the header `keepIdMs`. Returns null if it is absent or malformed. */
export function parseKeepIdTimes(text: string | null): KeepIdTimes | null {
  const match = /^(\d{1,12}),(\d{1,12})$/.exec(text ?? "");
  return match && { completedMs: Number(match[1]), failedMs: Number(match[2]) };
}

/** Returns the name of a queue's dead-letter topic, unless its group sets another. */
export function defaultDeadLetterTopic(topic: string): string {
  return `dlq.${topic}`;
}

export function outcomeTopicOf(topic: string): string {
  return `${topic}.outcomes`;
}
