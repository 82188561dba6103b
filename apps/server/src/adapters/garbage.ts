/** Collects the buffers of a thread sooner than V8 would. */
import { getHeapStatistics } from "node:v8";
import { getEnvironmentData } from "node:worker_threads";

const GARBAGE_BYTES_MAX = 16 * 1024 * 1024;
const NEW_GARBAGE_BYTES_MAX = 2 * 1024 * 1024;
const SLOW_CHECK_MS = 5000;

/** The key of the environment data that tells threads that the node has plenty of memory. */
export const HAS_PLENTY_OF_MEMORY = "chronik.hasPlentyOfMemory";

/** Returns the size of this thread's buffers, including uncollected ones. WebAssembly memory does not count. */
export function externalBytes(): number {
  return getHeapStatistics().external_memory;
}

/**
 * Returns a periodic check that collects garbage whenever this thread's buffers have grown by `bytesMax`. V8 waits
 * for 64 MiB, which is a quarter of a small node's memory, and has no flag to change that.
 */
export function garbageCheck(
  measure: () => number,
  collect: () => void,
  bytesMax: number = GARBAGE_BYTES_MAX,
): () => void {
  let leastBytes = measure();
  return () => {
    const bytes = measure();
    leastBytes = Math.min(leastBytes, bytes);
    if (bytes - leastBytes < bytesMax) return;
    collect();
    // Another thread may still be freeing the buffers. The next check then lowers this.
    leastBytes = measure();
  };
}

/** Like {@link garbageCheck}, but frees only new buffers. That is cheap, so it happens after a few megabytes. */
export function newGarbageCheck(gc: NodeJS.GCFunction): () => void {
  return garbageCheck(externalBytes, () => void gc({ type: "minor" }), NEW_GARBAGE_BYTES_MAX);
}

/**
 * Wraps the message handler of a worker thread, so that the buffers of a large job are freed before the next job, and
 * do not stay while the thread is idle. Has an effect only if `tuneV8` has been called for a node with little memory.
 */
export function collectingGarbage<Job>(handle: (job: Job) => void): (job: Job) => void {
  const { gc } = globalThis;
  if (gc === undefined || getEnvironmentData(HAS_PLENTY_OF_MEMORY)) return handle;
  const check = garbageCheck(externalBytes, () => collectFully(gc));
  const checkNew = newGarbageCheck(gc);
  return (job) => {
    checkNew();
    check();
    handle(job);
    // The target of a weak reference, such as the Snappy decoder's memory, survives until the handler has returned.
    setImmediate(check);
  };
}

/**
 * Keeps a long-lived thread small under a light load. Its garbage would otherwise grow for many minutes, and glibc
 * keeps the peak of each thread for good. A busy thread loses a few milliseconds per check.
 */
export function collectGarbagePeriodically(): void {
  const { gc } = globalThis;
  if (gc === undefined) return;
  const measure = (): number => getHeapStatistics().used_heap_size + externalBytes();
  const check = garbageCheck(measure, () => collectFully(gc));
  setInterval(check, SLOW_CHECK_MS).unref();
}

function collectFully(gc: NodeJS.GCFunction): void {
  gc();
  // The second collection waits until the buffers of the first are freed.
  gc();
}
