/** The types of the methods that inspect and change the jobs of a queue. */

/** Selects the group for one call, on a topic that has several. */
export interface GroupOptions {
  /** The share group of the workers. Default: the queue's `group`. */
  readonly group?: string | undefined;
}

/** A partition whose jobs were skipped, because it is unavailable. */
export interface MissingPartition {
  readonly topic: string;
  readonly partition: number;
  readonly reason: string;
}

/**
 * The result of {@link Queue.getJobCounts}. A count is null if the cluster does not report it, if the client lacks the
 * permission, or if a partition is unavailable.
 */
export interface JobCounts {
  /** Jobs that are due and that no worker holds. Includes the active ones if `active` is null. */
  readonly waiting: number | null;
  /** Jobs that a worker has acquired. */
  readonly active: number | null;
  /** Jobs that have not reached the topic yet, because of a delay or a backoff, for all groups. */
  readonly delayed: number | null;
  /** Dead letters that have not been sent back or discarded. */
  readonly dead: number | null;
  /**
   * Why a count is null or an estimate, or why the group may be the wrong one, for example because it has not read the
   * topic. Absent if there are none.
   */
  readonly warnings?: readonly string[];
  /** The unavailable partitions, because of which some counts are null. Absent if there are none. */
  readonly missingPartitions?: readonly MissingPartition[];
  /** For those counts, the numbers of jobs in the other partitions. */
  readonly atLeast?: { readonly waiting?: number; readonly active?: number; readonly dead?: number };
}

/**
 * The state of a listed job. One that waits for a retry after a backoff is `delayed`. Completed jobs are not listed.
 */
export type JobState = "waiting" | "active" | "delayed" | "dead";

/** The options of {@link Queue.getJobs}. */
export interface GetJobsOptions extends GroupOptions {
  /** The state of the jobs to list. */
  readonly state: JobState;
  /** Maximum number of jobs. A page also ends after 16 MiB. Default: 100. */
  readonly limit?: number | undefined;
  /** The `cursor` of the previous page. Default: the first page. */
  readonly cursor?: string | null | undefined;
}

/** The result of {@link Queue.getJobs}. */
export interface JobPage<Data = unknown> {
  readonly jobs: JobInfo<Data>[];
  /** Continues the list, and is null on the last page. An earlier page can have fewer jobs than the limit. */
  readonly cursor: string | null;
  /** The unavailable partitions that this page has skipped, so that their jobs are missing. Absent if there are none. */
  readonly missingPartitions?: readonly MissingPartition[];
}

/** A job that was listed or found, as it was when it was read. */
export interface JobInfo<Data = unknown> {
  /** The id that `add` has returned, also for a retry or a dead letter. */
  readonly id: string;
  readonly state: JobState;
  readonly name: string | null;
  /** Undefined if the value cannot be parsed. */
  readonly data: Data | undefined;
  /** The data before parsing. */
  readonly value: Buffer | null;
  readonly key: string | null;
  readonly headers: Readonly<Record<string, string>>;
  /** When its current record was written, in milliseconds since the Unix epoch. */
  readonly timestamp: number;
  /** Number of attempts that the job has used. */
  readonly attemptsMade: number;
  /** When a delayed job is due, in milliseconds since the Unix epoch. */
  readonly runAt: number | null;
  /** Why a delayed job is not delivered although it is due. */
  readonly heldReason: string | null;
  /** For a dead job, the id that `redrive` takes. */
  readonly deadLetterId: string | null;
  /** For a dead job, the message of the last error. */
  readonly error: string | null;
  /** For a dead job, the stack trace of the last error. */
  readonly stack: string | null;
}

/** The new due time: either a `delay` in milliseconds from now, or `runAt`. */
export type RescheduleOptions = GroupOptions &
  (
    | { readonly delay: number; readonly runAt?: undefined }
    | { readonly runAt: Date | number; readonly delay?: undefined }
  );

/** The dead letters to discard: either `all`, or the one with this `id`. The id of a job selects its newest one. */
export type DiscardOptions = GroupOptions &
  ({ readonly id: string; readonly all?: undefined } | { readonly all: true; readonly id?: never });

/** The result of {@link Queue.discardDeadLetters}. */
export interface DiscardResult {
  /** Number of dead letters that were discarded. */
  readonly discarded: number;
  /** The unavailable partitions, whose dead letters remain. Absent if there are none. */
  readonly missingPartitions?: readonly MissingPartition[];
}

/** The options of {@link Queue.drain}. */
export interface DrainOptions extends GroupOptions {
  /** Also removes the delayed jobs, for all groups, and this group's retries. Default: false. */
  readonly delayed?: boolean | undefined;
}

/** The result of {@link Queue.drain}. */
export interface DrainResult {
  /** Number of jobs that were removed. It omits those whose removal was not confirmed because a node failed. */
  readonly removed: number;
  /** The unavailable partitions, whose jobs remain. Absent if there are none. */
  readonly missingPartitions?: readonly MissingPartition[];
}

/** A repeating job. It has either `cron` and `tz`, or `every`, and the fields that do not apply are null. */
export interface Schedule {
  readonly id: string;
  readonly cron: string | null;
  readonly tz: string | null;
  readonly every: number | null;
  /** When the next job is due, in milliseconds since the Unix epoch. */
  readonly next: number;
}

/** The options of {@link Queue.getDeadLetters}. */
export interface DeadLetterOptions extends GroupOptions {
  /** Maximum number of dead letters, oldest first. Default: 100. */
  readonly limit?: number | undefined;
  /**
   * Receives the unavailable partitions, and lets the call resolve with the dead letters of the others. Without it, the
   * call retries until `callTimeout` and then rejects.
   */
  readonly onMissingPartitions?: ((partitions: readonly MissingPartition[]) => void) | undefined;
}

/** A job that has failed for the last time. */
export interface DeadLetter<Data = unknown> {
  /** The id that `redrive({ id })` takes, such as `dead-0-12`. */
  readonly id: string;
  /** The id of the job, if the dead letter records it. */
  readonly jobId: string | null;
  readonly name: string | null;
  /** Undefined if the value cannot be parsed. */
  readonly data: Data | undefined;
  /** The data before parsing. */
  readonly value: Buffer | null;
  readonly key: string | null;
  readonly headers: Readonly<Record<string, string>>;
  /** The message of the last error. */
  readonly error: string | null;
  /** The stack trace of that error. Null if the broker wrote the dead letter, as it does after a worker has crashed. */
  readonly stack: string | null;
  /** Number of attempts, which can include interrupted ones. */
  readonly attempts: number | null;
  /** When the job failed, in milliseconds since the Unix epoch. */
  readonly timestamp: number;
}

/** The options of {@link Queue.redrive}. */
export interface RedriveOptions extends GroupOptions {
  /** Sends back only the dead letter with this id, or the newest one of the job with this id. */
  readonly id?: string;
  /** Maximum number of dead letters, oldest first. Default: all. */
  readonly limit?: number | undefined;
}

/** The result of {@link Queue.redrive}. */
export interface RedriveResult {
  /** Number of dead letters that were sent back. */
  readonly sent: number;
  /** Number of dead letters that hold no copy of their job. The call has discarded them. */
  readonly skipped: number;
  /** The unavailable partitions, because of which some dead letters may remain. Absent if there are none. */
  readonly missingPartitions?: readonly MissingPartition[];
}
