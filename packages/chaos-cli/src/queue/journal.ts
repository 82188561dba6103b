/**
 * Each worker process records its work in its own file. A write is synchronous and precedes the step that it permits,
 * so SIGKILL cannot hide a handler that has started or succeeded. It can only hide a confirmation.
 */
import { appendFileSync, openSync, readFileSync } from "node:fs";

export interface JournalEntry {
  /**
   * `succeeded` precedes the acknowledgment, and `confirmed` follows the broker's response to it. An occurrence of the
   * repeating job has only `repeated`.
   */
  readonly event: "started" | "succeeded" | "confirmed" | "repeated";
  readonly job: number;
  /** The job's partition and offset. */
  readonly id: string;
  /** From {@link machineTimeMs}. For `started`, the earliest time at which the delivery can have reached the worker. */
  readonly atMs: number;
  /** For `started` and `repeated`, when the handler was called, by `Date.now()`. */
  readonly wallMs?: number;
  /** For `started`, whether an earlier attempt has failed. Default false. */
  readonly isRetry?: boolean;
  /** For `repeated`, when the occurrence was due. */
  readonly dueMs?: number;
}

/** Reads the monotonic clock that all processes of a machine share. */
export function machineTimeMs(): number {
  return Number(process.hrtime.bigint()) / 1e6;
}

/** Returns a function that appends to the file, which stays open until the process exits. */
export function openJournal(file: string): (entry: JournalEntry) => void {
  const descriptor = openSync(file, "a");
  return (entry) => appendFileSync(descriptor, `${JSON.stringify(entry)}\n`);
}

/** Ignores a last line that SIGKILL has truncated. */
export function readJournal(file: string): JournalEntry[] {
  const lines = readFileSync(file, "utf8").split("\n").slice(0, -1);
  return lines.map((line) => JSON.parse(line) as JournalEntry);
}
