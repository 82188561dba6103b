import type { GroupOptions } from "../inspection-types.ts";

/** The limits of a queue's outcome topic. Omitted ones keep their current values. */
export interface OutcomeLimits {
  /** Milliseconds for which an outcome is kept, at least 1000. It sets the topic's `retention.ms`. Default: one day. */
  readonly maxAge?: number | undefined;
  /**
   * Size beyond which the oldest outcomes are deleted, at least 8 MiB. It sets the topic's `retention.bytes`. Default:
   * 64 MiB.
   */
  readonly maxBytes?: number | undefined;
}

/** How a job with `keepOutcome` has ended. */
export interface JobOutcome<Result = unknown> {
  readonly id: string;
  readonly name: string | null;
  readonly state: "completed" | "failed";
  /** What the handler returned, after a round trip through JSON. Undefined after a failure or a `resultError`. */
  readonly result: Result | undefined;
  /** Why the result of a completed job was not stored. */
  readonly resultError: string | null;
  /** For a failed job, the message of the last error, up to 1,000 characters. */
  readonly error: string | null;
  /** For a failed job, the stack trace of the last error, up to 4,000 characters. */
  readonly stack: string | null;
  /** Number of attempts, including the last one. */
  readonly attemptsMade: number;
  /** When the job ended by the worker's clock, in milliseconds since the Unix epoch. */
  readonly finishedAt: number;
}

/**
 * The result of {@link Queue.getJobState}, with the names that BullMQ uses. A dead letter is `failed`, and a job that
 * has completed without an outcome is `unknown`.
 */
export type JobStatus = "waiting" | "active" | "delayed" | "completed" | "failed" | "unknown";

/** The options of {@link Queue.waitUntilFinished}. */
export interface WaitOptions extends GroupOptions {
  /** Milliseconds after which the wait rejects with the code `WAIT_TIMED_OUT`. The job continues. Default: none. */
  readonly timeout?: number | undefined;
  /** Ends the wait, which then rejects with the signal's reason. The job continues. */
  readonly signal?: AbortSignal | undefined;
}
