import type { ConnectionOptions } from "./types.ts";

export interface Job<Data = unknown> {
  /** The id that the job was added with, or `<partition>:<offset>` of its first record. The same for all attempts. */
  readonly id: string;
  /** Null if the job was added without a name. */
  readonly name: string | null;
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  readonly data: Data;
  /** The record's value before parsing. */
  readonly value: Buffer | null;
  readonly key: string | null;
  /** Without the headers that the queue itself uses. If a name is repeated, its last value. */
  readonly headers: Readonly<Record<string, string>>;
  /**
   * The record's timestamp, in milliseconds since the Unix epoch. By default, it is the producer's time when the job was
   * added, or the broker's time when it delivered a scheduled job.
   */
  readonly timestamp: number;
  /** Number of deliveries, including interrupted ones. It starts again at 1 after a job's own `backoff`. */
  readonly deliveryCount: number;
  /** Number of earlier attempts. Interrupted ones count only if the worker cannot schedule retries. */
  readonly attemptsMade: number;
  /** Maximum number of attempts: the job's own, or the group's. Null if the worker may not read the group's. */
  readonly attempts?: number | null;
  /**
   * In the handler, whether the job becomes a dead letter if this attempt fails. In the `failed` event, whether the
   * failure was final, as that of an `UnrecoverableError` is.
   */
  readonly isLastAttempt?: boolean;
  /** Aborted if the handler times out, or the worker loses the job's lock or is closed by force. */
  readonly signal: AbortSignal;
}

/** Processes a job. Returning completes the job, and throwing fails this attempt. */
export type Handler<Data = unknown, Result = unknown> = (job: Job<Data>) => Result | PromiseLike<Result>;

export interface WorkerOptions<Data = unknown> extends ConnectionOptions {
  /** The share group. Each group receives every job. Defaults to the name of the topic. */
  readonly group?: string | undefined;
  /** Maximum number of jobs in progress. Default 1. */
  readonly concurrency?: number | undefined;
  /**
   * Milliseconds after which an attempt fails with an error named `TimeoutError`, and the job's signal is aborted. A
   * handler that ignores the signal keeps running, but no longer counts against the concurrency. Default none.
   */
  readonly timeout?: number | undefined;
  /**
   * Decodes and validates a job's data. If it throws, the job fails without further attempts. If it returns a promise
   * that rejects, the job is retried. Defaults to JSON.
   */
  readonly parse?: ((value: Buffer) => Data | Promise<Data>) | undefined;
  /**
   * Whether a new group also receives the jobs that were added before its first worker started, unless it has its own
   * `share.auto.offset.reset`. Default true.
   */
  readonly fromBeginning?: boolean | undefined;
  /** Closes the worker gracefully when it is aborted. */
  readonly signal?: AbortSignal | undefined;
}

export interface WorkerEvents<Data = unknown, Result = unknown> {
  /** The worker has joined its group. */
  ready: [];
  /** The handler is about to be called. */
  active: [job: Job<Data>];
  /** The handler has returned and the broker has confirmed it, so the job is not delivered again. */
  completed: [job: Job<Data>, result: Result];
  /** The handler has thrown or timed out, or the job could not be parsed, in which case its `data` is undefined. */
  failed: [job: Job<Data | undefined>, error: Error];
  /** The job's lock was lost or its outcome was not confirmed, so it may be delivered again. */
  lockLost: [job: Job<Data | undefined>, error: Error];
  /** A problem that is not specific to a job, or an exception from another listener. */
  error: [error: Error];
  closed: [];
}
