import { nodeClock } from "@chronik/common";
import { formatBytes } from "@chronik/diagnostics";
import { note } from "../note.ts";

const INTERVAL_MS = 5000;

/** Returns a function that prints a note, unless the last one or the start was only a few seconds ago. */
export function occasionalNotes(): (text: string) => void {
  let lastMs = nodeClock.monotonicMs();
  return (text) => {
    if (nodeClock.monotonicMs() - lastMs < INTERVAL_MS) return;
    lastMs = nodeClock.monotonicMs();
    note(text);
  };
}

/** Returns a function that adds to the number of bytes processed, and reports it at intervals. */
export function byteProgress(verb: string, totalBytes: number): (bytes: number) => void {
  const report = occasionalNotes();
  let doneBytes = 0;
  return (bytes) => {
    doneBytes = Math.min(totalBytes, doneBytes + bytes);
    report(`${verb} ${formatBytes(doneBytes)} of about ${formatBytes(totalBytes)}`);
  };
}

/** Returns a function that reports at intervals why a request to the store is repeated. */
export function retryNotes(): (reason: string) => void {
  const report = occasionalNotes();
  return (reason) => report(`retrying: ${reason}`);
}
