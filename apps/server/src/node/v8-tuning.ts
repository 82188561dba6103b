/** The V8 flags of `chronik start`. An embedded node never sets them, because they apply to the whole process. */
import { setFlagsFromString } from "node:v8";

/**
 * Without it, V8 starts a full collection whenever array buffers have grown by 64 MiB. That includes the buffers that
 * TLS allocates, and reused ones that arrive from another thread.
 */
export const COUNT_BUFFERS_AS_HEAP = "--external-memory-accounted-in-global-limit";

/**
 * Lets the heap grow to six times its live size before the next full collection, at the cost of some tens of megabytes.
 * A node's heap is small, so the buffers that count against its limit would otherwise reach it often.
 */
export const COLLECT_LESS_OFTEN = "--heap-growing-percent=500";

/**
 * Lets the heap grow to five times its live size. With {@link COUNT_BUFFERS_AS_HEAP}, the live size includes the buffer
 * pools, so garbage costs more.
 */
export const COLLECT_LESS_OFTEN_WITH_BUFFERS = "--heap-growing-percent=400";

/**
 * A request passes through hundreds of short functions, which would otherwise stay unoptimized for tens of thousands of
 * requests. The value is the bytecode that a function executes between two checks; V8's default is 67,584 bytes.
 */
export const OPTIMIZE_SOONER = "--interrupt-budget=8000";

/** Returns the flags that this version of Node.js has, and that help on it. */
export function v8Flags(): readonly string[] {
  const { node } = process.versions;
  if (node.startsWith("24.")) return [COLLECT_LESS_OFTEN_WITH_BUFFERS, COUNT_BUFFERS_AS_HEAP];
  return node.startsWith("20.") ? [COLLECT_LESS_OFTEN, OPTIMIZE_SOONER] : [COLLECT_LESS_OFTEN];
}

export function tuneV8(): void {
  for (const flag of v8Flags()) setFlagsFromString(flag);
}
