import { rethrowViolation, WalError } from "../errors.ts";

/** Converts a value thrown by a log to an Error. Rethrows a failed assertion. */
export function asError(thrown: unknown): Error {
  rethrowViolation(thrown);
  return thrown instanceof Error
    ? thrown
    : new WalError("partitionOffline", "the log threw a value that is not an Error", thrown);
}

/** Whether the log rejected the operation only temporarily, because of a full disk or overload. */
export function isRetriable(thrown: unknown): boolean {
  return (thrown as { retriable?: unknown } | null)?.retriable === true;
}

/** Whether the log rejected invalid input and is itself still healthy. */
export function isBadBatch(thrown: unknown): boolean {
  return thrown instanceof WalError && thrown.code === "badBatch";
}
