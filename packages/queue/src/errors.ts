/** Thrown by a handler to fail a job without further attempts. */
export class UnrecoverableError extends Error {
  override name = "UnrecoverableError";
}

/** A failure in the communication with the cluster. */
export class QueueError extends Error {
  override name = "QueueError";
  /** Whether the failure is expected to be temporary. */
  readonly retriable: boolean;
  /** `QUEUE_FULL`, `SCHEDULING_UNAVAILABLE`, the name of a Kafka error such as `MESSAGE_TOO_LARGE`, or null. */
  readonly code: string | null;

  constructor(message: string, options: { retriable: boolean; code?: string | null; cause?: unknown }) {
    super(message, options);
    this.retriable = options.retriable;
    this.code = options.code ?? null;
  }
}
