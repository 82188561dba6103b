import type { Trace } from "@chronik/simulator/internal";
import { describe, type History } from "../history/index.ts";

/** Separate limits, so that long-running clients cannot crowd out the nodes' events. */
const EVENTS_MAX = 400;
const OPERATIONS_MAX = 150;

/** Returns the last node events and client operations, in time order. */
export function timelineOf(trace: Trace, history: History): string[] {
  const events = trace.lines().map(({ timeMs, node, kind, text }) => {
    const who = node === 0 ? "    " : `n${node}  `;
    return { timeMs, text: `${who} ${kind.padEnd(8)} ${text}` };
  });
  const operations = history.operations
    .filter(
      (operation) => operation.f !== "poll" && (operation.f !== "share-fetch" || operation.acquired?.length !== 0),
    )
    .map((operation) => ({ timeMs: operation.invokedAtMs, text: `     client   ${describe(operation)}` }));
  const shown = [...events.slice(-EVENTS_MAX), ...operations.slice(-OPERATIONS_MAX)];
  return shown
    .sort((one, other) => one.timeMs - other.timeMs)
    .map(({ timeMs, text }) => `${timeMs.toFixed(2).padStart(11)} ${text}`);
}
