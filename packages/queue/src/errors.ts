/**
 * Thrown by a handler to fail a job without further attempts.
 *
 * @example
 * ```ts
 * if (!job.data.to.includes("@")) throw new UnrecoverableError("invalid address");
 * ```
 */
export class UnrecoverableError extends Error {
  override name = "UnrecoverableError";
}

/**
 * The rejection of {@link Queue.waitUntilFinished} for a job that has failed for good. It has the `message` and `stack`
 * of the handler's error.
 */
export class JobFailedError extends Error {
  override name = "JobFailedError";
  /** The id of the job that has failed. */
  readonly jobId: string;

  constructor(message: string, { jobId, stack }: { jobId: string; stack: string | null }) {
    super(message);
    this.jobId = jobId;
    if (stack !== null) this.stack = stack;
  }
}

/**
 * A call or a worker has failed, for example because the cluster is unreachable or has rejected a request.
 *
 * @example
 * ```ts
 * try {
 *   await queue.add({ to: "ada@example.com" });
 * } catch (error) {
 *   if (!(error instanceof QueueError) || error.code !== "QUEUE_FULL") throw error;
 *   console.warn("overloaded; the job was not added");
 * }
 * ```
 */
export class QueueError extends Error {
  override name = "QueueError";
  /** Whether the failure is expected to be temporary. If so, the call may have taken effect. */
  readonly retriable: boolean;
  /**
   * The kind of failure:
   *
   * - `QUEUE_FULL`: the job was not added, because the queue's `bufferBytes` are used up.
   * - `SCHEDULING_UNAVAILABLE`: the cluster cannot schedule, or the schedule topic is missing.
   * - One of the codes of {@link Queue.waitUntilFinished}, such as `NO_OUTCOME`.
   * - The name of a Kafka error, such as `MESSAGE_TOO_LARGE`.
   * - Null for any other failure, such as an unreachable cluster.
   */
  readonly code: string | null;

  constructor(message: string, options: { retriable: boolean; code?: string | null; cause?: unknown }) {
    super(message, options);
    this.retriable = options.retriable;
    this.code = options.code ?? null;
  }
}
