/** The names with which clients schedule records. */

/** Makes a topic a schedule topic, and names the topic that receives its records when they are due. */
export const SCHEDULE_TARGET = "chronik.schedule.target";
/** Names the schedule topic that may write to this topic. */
export const SCHEDULE_SOURCE = "chronik.schedule.source";

/** Values are UTF-8 text. Times are in milliseconds since the Unix epoch. */
export const SCHEDULE_HEADERS = {
  /** The due time, relative to the append. */
  delayMs: "chronik-delay-ms",
  deliverAt: "chronik-deliver-at",
  /** Identifies a job. A later job with the same id replaces one that is still waiting. */
  jobId: "chronik-job-id",
  /** Ignores the record if its job id is taken. The id stays taken until this long after the job is delivered. */
  dedupMs: "chronik-dedup-ms",
  /** Identifies a repeating job. Job ids and schedule ids are independent. */
  scheduleId: "chronik-schedule-id",
  cron: "chronik-cron",
  timezone: "chronik-timezone",
  everyMs: "chronik-every-ms",
  /** Removes the waiting job or the schedule with the record's id. The value is `true`. */
  cancel: "chronik-cancel",
  /** Asks for an entry in the response's `recordErrors` if the record has no effect. The value is `true`. */
  report: "chronik-report-ignored",
  /** Set by the broker on a delivered record. */
  dueAt: "chronik-due-at",
} as const;

/** The message of a `recordErrors` entry in a successful response: a duplicate job, or nothing to cancel. */
export const IGNORED_RECORD = "ignored";

export const SCHEDULE_LIMITS = {
  idBytesMax: 256,
  /** Ten years. Applies to delays, intervals and deduplication windows. */
  durationMsMax: 3653 * 86_400_000,
  everyMsMin: 100,
} as const;
