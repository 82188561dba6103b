import { totalmem } from "node:os";
import { getHeapStatistics } from "node:v8";

const SHARE = 1 / 8;

/**
 * Returns the default size of the request memory pool, which is also that of the response pool.
 *
 * @param nodeCount How many nodes share the machine's memory.
 */
export function queuedBytesDefault(nodeCount: number): number {
  return Math.floor(processMemoryBytes(nodeCount) * SHARE);
}

/**
 * Returns how much recently written or read data can be assumed to be in the page cache, which other programs share.
 */
export function pageCacheBytes(nodeCount: number): number {
  return Math.floor((memoryBytes() / nodeCount) * SHARE);
}

/**
 * Returns the memory budget of this process. Buffers are outside the V8 heap, but the heap limit indicates how large
 * the operator wants the process to be.
 */
function processMemoryBytes(nodeCount: number): number {
  return Math.min(memoryBytes() / nodeCount, getHeapStatistics().heap_size_limit);
}

/** Returns the memory of the container or the machine. */
function memoryBytes(): number {
  // Without a limit, this is 0 or larger than physical memory.
  return Math.min(totalmem(), process.constrainedMemory?.() || Number.POSITIVE_INFINITY);
}
