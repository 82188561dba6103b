import { CorruptionError, rethrowViolation, WalError } from "../errors.ts";

/** Classifies an error from a log's files: corruption quarantines the log, and anything else takes it offline. */
export function faultOf(
  cause: unknown,
  log: { readonly topic: string; readonly partition: number; readonly home: { readonly directory: string } },
): WalError {
  rethrowViolation(cause);
  if (cause instanceof WalError) return cause;
  const { code, path, message } = cause as { code?: unknown; path?: unknown; message?: unknown };
  if (code === "ENOENT") {
    const location = { file: typeof path === "string" ? path : log.home.directory, position: 0 };
    return new CorruptionError("partitionQuarantined", location, "the file is missing", cause);
  }
  return new WalError("partitionOffline", `the log of ${log.topic}-${log.partition} is offline: ${message}`, cause);
}
