import type { ConnectionOptions } from "./types.ts";

/** The job that a handler and the events of a worker receive. It is plain data, without methods. */
export interface Job<Data = unknown> {
  /** The id that the job was added with, or `<partition>:<offset>` of its first record. The same for all attempts. */
  readonly id: string;
  /** Null if the job was added without a name. */
  readonly name: string | null;
  /** With `partition` and `offset`, the position of the job's current record. A retry may have another one. */
  readonly topic: string;
  readonly partition: number;
  readonly offset: number;
  /** The job's data, as returned by the worker's `parse`. */
  readonly data: Data;
  /** The record's value before parsing. */
  readonly value: Buffer | null;
  /** The job's key, decoded as UTF-8. */
  readonly key: string | null;
  /**
   * The job's headers, decoded as UTF-8, without those that the queue itself uses. If a name is repeated, it has its
   * last value.
   */
  readonly headers: Readonly<Record<string, string>>;
  /**
   * The record's timestamp, in milliseconds since the Unix epoch. By default, it is the producer's time when the job was
   * added, or the broker's time when it delivered a scheduled job.
   */
  readonly timestamp: number;
  /** Number of deliveries, including interrupted ones. It starts again at 1 after a job's own `backoff`. */
  readonly deliveryCount: number;
  /**
   * Number of earlier attempts. It is 0 during the first attempt, and still 0 in that attempt's `completed` or `failed`
   * event. Interrupted attempts count only if the worker cannot schedule retries.
   */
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

/** The options of a {@link Worker}. */
export interface WorkerOptions<Data = unknown> extends ConnectionOptions {
  /** The share group. Each group receives every job. Default: the name of the topic. */
  readonly group?: string | undefined;
  /** Maximum number of jobs in progress. Default: 1. */
  readonly concurrency?: number | undefined;
  /**
   * Milliseconds for `parse` and the handler, after which the attempt fails with an error named `TimeoutError`. The
   * worker then aborts the job's `signal`, and takes another job. A handler that ignores the signal keeps running,
   * possibly alongside its own retry. Its result is ignored, and `close()` does not wait for it. Default: none.
   */
  readonly timeout?: number | undefined;
  /**
   * Decodes and validates a job's data. If it throws, the job becomes a dead letter at once. If it returns a promise
   * that rejects, as when a schema registry is down, the attempt fails like any other. Default: parses JSON.
   */
  readonly parse?: ((value: Buffer) => Data | Promise<Data>) | undefined;
  /**
   * Whether a new group also receives the jobs that were added before its first worker started, unless it has its own
   * `share.auto.offset.reset`. Default: true.
   */
  readonly fromBeginning?: boolean | undefined;
  /** Closes the worker gracefully when it is aborted. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The events of a {@link Worker}, with the arguments of their listeners. If `failed`, `lockLost` or `error` has no
 * listener, it is printed as a process warning.
 */
export interface WorkerEvents<Data = unknown, Result = unknown> {
  /** The worker has joined its group. */
  ready: [];
  /** The handler is about to be called. */
  active: [job: Job<Data>];
  /** The handler has returned and the broker has confirmed it, so the job is not delivered again. */
  completed: [job: Job<Data>, result: Result];
  /** The handler has thrown or timed out, or the job could not be parsed, in which case its `data` is undefined. */
  failed: [job: Job<Data | undefined>, error: Error];
  /** The job's lock was lost or its acknowledgement was not confirmed, so it may be delivered again. */
  lockLost: [job: Job<Data | undefined>, error: Error];
  /** The cluster is unreachable or has rejected a request, or another listener has thrown. */
  error: [error: Error];
  /** The worker has closed. */
  closed: [];
}
