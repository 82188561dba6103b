import { errorCodes, errorInfo } from "@chronik/kafka-protocol";
import type { Task } from "@chronik/wal/internal";

/** An expected failure of a step. Any other error is a bug. */
export class MirrorError extends Error {
  override readonly name = "MirrorError";
  /** The error code for a client; see `operations/mirror.ts` in `@chronik/kafka-protocol`. */
  readonly code: number;

  constructor(message: string, code: number = errorCodes.BROKER_NOT_AVAILABLE) {
    super(message);
    this.code = code;
  }
}

/** Returns the error for a request that cannot succeed. */
export function invalid(message: string): MirrorError {
  return new MirrorError(message, errorCodes.INVALID_REQUEST);
}

/** Returns a task's result, or its {@link MirrorError}. */
export function* attempt<Value>(task: Task<Value>): Task<Value | MirrorError> {
  try {
    return yield* task;
  } catch (error) {
    if (error instanceof MirrorError) return error;
    throw error;
  }
}

export function errorName(code: number): string {
  return errorInfo(code)?.name ?? `error ${code}`;
}
