/** The V8 flags of `chronik start`. An embedded node never sets them, because they apply to the whole process. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { setEnvironmentData } from "node:worker_threads";
import { externalBytes, garbageCheck, HAS_PLENTY_OF_MEMORY, newGarbageCheck } from "../adapters/garbage.ts";
import { releaseMemoryWhenIdle } from "../adapters/idle-memory.ts";
import type { GarbageAllowance } from "../config/memory-shares.ts";

/**
 * Lets the heap grow to six times its live size before the next full collection, at the cost of some tens of megabytes.
 * A node's heap is small, so the buffers that count against its limit would otherwise reach it often.
 */
export const COLLECT_LESS_OFTEN = "--heap-growing-percent=500";

/** Lets the heap grow by only 30% before the next full collection. */
export const COLLECT_MORE_OFTEN = "--heap-growing-percent=30";

const GARBAGE_CHECK_MS = 100;
const NEW_GARBAGE_CHECK_MS = 10;

export function tuneV8(garbage: GarbageAllowance = "much"): void {
  // Only the contexts and threads that are created from now on have the `gc` function.
  setFlagsFromString("--expose-gc");
  setEnvironmentData(HAS_PLENTY_OF_MEMORY, garbage === "much");
  if (garbage === "much") setFlagsFromString(COLLECT_LESS_OFTEN);
  const gc = runInNewContext("gc");
  releaseMemoryWhenIdle(gc);
  if (garbage !== "little") return;
  setFlagsFromString(COLLECT_MORE_OFTEN);
  setInterval(garbageCheck(externalBytes, gc), GARBAGE_CHECK_MS).unref();
  setInterval(newGarbageCheck(gc), NEW_GARBAGE_CHECK_MS).unref();
}
