/** The types of the methods that inspect a queue. */

export interface GroupOptions {
  /** The share group of the workers. Defaults to the queue's `group`. */
  readonly group?: string | undefined;
}

/** A count is null if the cluster does not report it, or if it cannot be read, for example without a permission. */
export interface JobCounts {
  /** Jobs that are due and that no worker holds. Includes the active ones if `active` is null. */
  readonly waiting: number | null;
  readonly active: number | null;
  /** Jobs that have not reached the topic yet, because of a delay or their own backoff, for all groups. */
  readonly delayed: number | null;
  /** Dead letters that have not been sent back. */
  readonly dead: number | null;
  /** Why a count is null or an estimate, or why the group may be the wrong one. Absent if there are none. */
  readonly warnings?: readonly string[];
}

/** A repeating job. It has either `cron` and `tz`, or `every`. */
export interface Schedule {
  readonly id: string;
  readonly cron: string | null;
  readonly tz: string | null;
  readonly every: number | null;
  /** When the next job is due, in milliseconds since the Unix epoch. */
  readonly next: number;
}

export interface DeadLetterOptions extends GroupOptions {
  /** Maximum number of dead letters, oldest first. Default 100. */
  readonly limit?: number | undefined;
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
  readonly value: Buffer | null;
  readonly key: string | null;
  readonly headers: Readonly<Record<string, string>>;
  /** The message of the last error. */
  readonly error: string | null;
  /** Null if the broker wrote the dead letter, as it does after a worker has crashed. */
  readonly stack: string | null;
  readonly attempts: number | null;
  /** When the job failed, in milliseconds since the Unix epoch. */
  readonly timestamp: number;
}

export interface RedriveOptions extends GroupOptions {
  /** Sends back only the dead letter with this id, which is not the id of its job. */
  readonly id?: string;
  /** Maximum number of dead letters, oldest first. Defaults to all. */
  readonly limit?: number | undefined;
}

export interface RedriveResult {
  readonly sent: number;
  /** Dead letters without a copy of their job. They are no longer counted or listed. */
  readonly skipped: number;
}
