/** The child process of `NodeProcess`: runs one node and reports measurements. */
import { readFileSync } from "node:fs";
import { importServer } from "../../built-server.ts";

/** Messages to the parent: first `port`, then one `report` per request. */
export type NodeMessage =
  | { readonly kind: "port"; readonly port: number }
  | { readonly kind: "error"; readonly message: string; readonly fields: unknown }
  | ({ readonly kind: "report" } & Report);

export interface Report {
  /** The longest event loop turn since the last report, in milliseconds of CPU time. */
  readonly turnMs: number;
  /** Current usage of the heap and external buffers. */
  readonly usedBytes: number;
  /** Peak usage since the last report, including uncollected garbage. */
  readonly peakBytes: number;
}

const TICK_MS = 4;

const { startNode } = await importServer();
const watch = watchTurns();
const send = (message: NodeMessage) => process.send!(message);
const ignore = () => undefined;
const error = (message: string, fields: unknown) => send({ kind: "error", message, fields });
const node = await startNode({ logger: { debug: ignore, info: ignore, warn: ignore, error } });
process.on("message", (mode) => {
  if (mode === "settle") (globalThis as { gc?: () => void }).gc!();
  // Let the monitor tick once more first.
  setTimeout(() => {
    send({ kind: "report", ...watch.take(), usedBytes: usedBytes() });
  }, TICK_MS);
});
process.on("disconnect", () => process.exit(1));
send({ kind: "port", port: node.port });

/**
 * Monitors turns that delay a timer, and memory usage after each. Uses CPU time if available, because on a busy machine
 * other processes can lengthen a turn.
 */
function watchTurns() {
  let longestMs = 0;
  let peakBytes = 0;
  let last = { wallMs: performance.now(), cpuMs: threadCpuMs() };
  setInterval(() => {
    const now = { wallMs: performance.now(), cpuMs: threadCpuMs() };
    const waitedMs = now.wallMs - last.wallMs - TICK_MS;
    longestMs = Math.max(longestMs, Math.min(waitedMs, now.cpuMs - last.cpuMs));
    peakBytes = Math.max(peakBytes, usedBytes());
    last = now;
  }, TICK_MS);
  return {
    take: () => {
      const taken = { turnMs: longestMs, peakBytes };
      longestMs = 0;
      peakBytes = 0;
      return taken;
    },
  };
}

function usedBytes(): number {
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Returns the main thread's CPU time, or wall time if the system does not report it. */
function threadCpuMs(): number {
  try {
    return Number(readFileSync(`/proc/self/task/${process.pid}/schedstat`, "utf8").split(" ")[0]) / 1e6;
  } catch {
    return performance.now();
  }
}
