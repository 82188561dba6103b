/**
 * Returns the memory that a load has left behind to the system, once the node is idle. Resizable array buffers would
 * bypass the allocator that keeps it, but JavaScript reads their bytes more slowly, which slows down validation.
 */
import { getHeapStatistics } from "node:v8";
import { garbageCheck } from "./garbage.ts";

/** Long enough that a load with short pauses keeps its memory and its optimized code. */
const CHECK_MS = 30_000;
/** The share of the time that the event loop of an idle node may be busy. */
const IDLE_UTILIZATION_MAX = 0.05;
const GARBAGE_BYTES_MAX = 32 * 1024 * 1024;
/** A forced collection pauses the node for about 2 ms per megabyte. V8 shrinks a larger heap within minutes. */
const COLLECTED_HEAP_BYTES_MAX = 96 * 1024 * 1024;

export function releaseMemoryWhenIdle(gc: NodeJS.GCFunction, checkMs: number = CHECK_MS): void {
  const trim = loadMallocTrim();
  const collect = (): void => {
    // Only this flavor also shrinks the young generation.
    if (getHeapStatistics().used_heap_size < COLLECTED_HEAP_BYTES_MAX) gc({ type: "major", flavor: "last-resort" });
  };
  const checkGarbage = garbageCheck(heapAndBufferBytes, collect, GARBAGE_BYTES_MAX);
  let start = performance.eventLoopUtilization();
  setInterval(() => {
    if (performance.eventLoopUtilization(start).utilization < IDLE_UTILIZATION_MAX) {
      checkGarbage();
      trim?.();
    }
    start = performance.eventLoopUtilization();
  }, checkMs).unref();
}

function heapAndBufferBytes(): number {
  const { total_physical_size, external_memory } = getHeapStatistics();
  return total_physical_size + external_memory;
}

/**
 * glibc keeps freed memory that lies below a live allocation until `malloc_trim` is called. Returns null with another C
 * library, and if this Node.js does not permit foreign functions.
 */
function loadMallocTrim(): (() => void) | null {
  const { emitWarning } = process;
  // Loading the module warns that it is experimental, on which an operator cannot act.
  process.emitWarning = () => {};
  try {
    const signature = { arguments: ["u64"], return: "i32" } as const;
    const { functions } = process.getBuiltinModule("node:ffi").dlopen("libc.so.6", { malloc_trim: signature });
    return () => void functions.malloc_trim(0n);
  } catch {
    return null;
  } finally {
    process.emitWarning = emitWarning;
  }
}
