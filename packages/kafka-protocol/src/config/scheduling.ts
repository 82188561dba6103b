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
  /**
   * Ignores the record if its job id is taken. The id stays taken until this long after the job is delivered, or with
   * `UNTIL_FINISHED_MS`, until the job has finished.
   */
  dedupMs: "chronik-dedup-ms",
  /**
   * Ignores the record while an earlier job holds this deduplication id. The broker assigns the job's id. The job holds
   * the deduplication id for `dedupMs` from now, or until it has finished if that is 0.
   */
  dedupId: "chronik-dedup-id",
  /** With `dedupId`, a record that is ignored or replaces a job restarts `dedupMs`. The value is `true`. */
  dedupExtend: "chronik-dedup-extend",
  /** With `dedupId`, the record replaces the earlier job if that is still waiting. The value is `true`. */
  dedupReplace: "chronik-dedup-replace",
  /** Ignores the record unless the waiting job with its job id has this version. */
  ifVersion: "chronik-if-version",
  /** Identifies a repeating job. Job ids and schedule ids are independent. */
  scheduleId: "chronik-schedule-id",
  cron: "chronik-cron",
  timezone: "chronik-timezone",
  everyMs: "chronik-every-ms",
  /**
   * Removes the waiting job or the schedule with the record's id. With `dedupId`, frees that id instead; with `jobId`
   * as well, only if that job holds it. With `jobId` and `dedupMs`, frees the id of a delivered job after that time; an id
   * that is held until its job has finished also needs `ifVersion`. The value is `true`.
   */
  cancel: "chronik-cancel",
  /** Asks for an entry in the response's `recordErrors` if the record has no effect. The value is `true`. */
  report: "chronik-report-ignored",
  /** Set by the broker on a delivered record. */
  dueAt: "chronik-due-at",
} as const;

/** The message of a `recordErrors` entry in a successful response: a duplicate job, or nothing to cancel. */
export const IGNORED_RECORD = "ignored";

/** The message of that entry for a record with `dedupId` is one of these words, a space, and the id of the job. */
export const DEDUP_OUTCOMES = { added: "added", ignored: IGNORED_RECORD } as const;

/**
 * A job that the broker has named after its deduplication id. The generation is the offset of its first record, plus a
 * number that differs for each instance of the schedule topic.
 */
export interface DedupJobId {
  readonly generation: number;
  readonly dedupId: string;
}

export function formatDedupJobId({ generation, dedupId }: DedupJobId): string {
  return `dedup:${generation}:${dedupId}`;
}

/** Returns null if the id has another form. */
export function parseDedupJobId(jobId: string): DedupJobId | null {
  const match = /^dedup:(0|[1-9]\d{0,14}):(.+)$/s.exec(jobId);
  return match && { generation: Number(match[1]), dedupId: match[2]! };
}

export const SCHEDULE_LIMITS = {
  idBytesMax: 256,
  /** Leaves space for the rest of the job's id. */
  dedupIdBytesMax: 230,
  /** Ten years. Applies to delays, intervals and deduplication windows. */
  durationMsMax: 3653 * 86_400_000,
  everyMsMin: 100,
} as const;
