import { inspect } from "node:util";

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

const LENGTH_MAX = 60;

/** Formats an invalid value for a message, so that the string "3" differs from the number 3. */
export function formatValue(value: unknown): string {
  const text = inspect(value, { depth: 0, breakLength: Number.POSITIVE_INFINITY });
  return text.length <= LENGTH_MAX ? text : `${text.slice(0, LENGTH_MAX)}…`;
}
