import { WalError } from "@chronik/wal";

/** Whether a log error affects only this call: a lack of space, a corrupt batch, or an offset out of range. */
export function isTransient(error: Error): boolean {
  return error instanceof WalError && (error.retriable || error.code === "offsetOutOfRange");
}

/**
 * Whether the log was closed or failed together with the journal. The node is then stopping, so nothing is reported.
 */
export function endsWithNode(error: Error): boolean {
  return error instanceof WalError && (error.code === "closed" || error.code === "journalFailed");
}
