export type ControlErrorCode =
  | "INVALID_ARGUMENT"
  /** After `close()`, or while the required nodes are stopped or paused. */
  | "NOT_RUNNING"
  /** Kafka returned a retriable error. */
  | "NOT_NOW"
  /** Kafka returned a non-retriable error. */
  | "REFUSED"
  | "TIMED_OUT";

/** A test control failed. The message gives the reason in one sentence. */
export class ControlError extends Error {
  override readonly name = "KafkaControlError";
  readonly code: ControlErrorCode;

  constructor(code: ControlErrorCode, message: string) {
    super(message);
    this.code = code;
  }
}

export function invalid(message: string): ControlError {
  return new ControlError("INVALID_ARGUMENT", message);
}
