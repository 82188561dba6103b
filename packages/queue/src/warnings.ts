import { escapeLine, escapeLines } from "@chronik/common";

/** Prints a process warning. */
export function warn(message: string, error?: Error): void {
  // Job ids and errors may contain text from producers, which must not control the terminal.
  const detail = error && escapeLines(String(error.stack ?? error.message));
  process.emitWarning(escapeLine(message), { type: "QueueWarning", ...(detail && { detail }) });
}
