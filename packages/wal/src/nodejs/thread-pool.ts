import { access, readdirSync, readFileSync } from "node:fs";
import { performance } from "node:perf_hooks";

/** libuv's default. */
const THREADS_DEFAULT = 4;
/** A trivial job that takes longer than this has found no free thread. */
const QUEUED_MS_MIN = 20;

/** When the trivial job was submitted; null if none is in flight. */
let submittedMs: number | null = null;

/**
 * Returns whether jobs queue for libuv's thread pool because all of its threads compute, for example password hashes.
 * Poll it: each call submits a trivial job, and looks at the previous one.
 *
 * That job also waits if all threads are stuck in writes. Those threads sleep, whereas computing ones are runnable,
 * however little CPU time an overloaded machine gives them. Only Linux reports that, so elsewhere the result is false.
 */
export function isThreadPoolBacklogged(): boolean {
  if (process.platform !== "linux") return false;
  if (submittedMs !== null) {
    const threads = Number(process.env.UV_THREADPOOL_SIZE) || THREADS_DEFAULT;
    // The calling thread is runnable too.
    return performance.now() - submittedMs >= QUEUED_MS_MIN && countRunnableThreads() > threads;
  }
  submittedMs = performance.now();
  // Only the completion matters, not the result.
  access("/proc", () => {
    submittedMs = null;
  });
  return false;
}

function countRunnableThreads(): number {
  try {
    return readdirSync("/proc/self/task").filter((id) => {
      const status = readFileSync(`/proc/self/task/${id}/stat`, "latin1");
      // The state follows the name, which is in parentheses and may contain any character.
      return status[status.lastIndexOf(")") + 2] === "R";
    }).length;
  } catch {
    // A thread has just ended, or /proc is not mounted. The caller then counts this interval against the disk.
    return 0;
  }
}
