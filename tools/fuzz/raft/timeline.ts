import type { TraceEvent } from "../../../packages/raft-core/test/simulation/trace.ts";

/** Formats the last events of every node in chronological order, one per line. */
export function timeline(events: readonly TraceEvent[]): string {
  const timeWidth = String(events.at(-1)?.at ?? 0).length;
  const lines = events.map(({ at, node, text }) => {
    const who = node === 0 ? "all" : `node ${node}`;
    return `  ${String(at).padStart(timeWidth)}  ${who.padEnd(7)} ${text}`;
  });
  return lines.join("\n");
}
