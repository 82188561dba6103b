import { existsSync, readdirSync, readFileSync } from "node:fs";
import {
  type ProcessUsage,
  parseProcessUsage,
  readProcessUsage,
} from "../../../packages/chaos-cli/src/process-usage.ts";

/** Returns the total CPU time of the processes, or NaN if unavailable. */
export function cpuMsOf(pids: readonly (number | undefined)[]): number {
  return sumOf(pids, (pid) => usageOf(pid)?.cpuMs);
}

/** Returns the total CPU time of the main threads of the processes, or NaN if unavailable. */
export function mainThreadMsOf(pids: readonly (number | undefined)[]): number {
  return sumOf(pids, (pid) => {
    // The id of the main thread is that of its process.
    const stat = `/proc/${pid}/task/${pid}/stat`;
    return existsSync(stat) ? parseProcessUsage(readFileSync(stat, "utf8"), "").cpuMs : undefined;
  });
}

/** Returns a function that reports the total CPU time of the JIT compiler threads of JVMs (NaN if unavailable). */
export function watchCompilerThreads(pids: readonly (number | undefined)[]): () => number {
  // A JVM ends surplus compiler threads, whose time must stay in the total.
  const cpuMsByThread = new Map<string, number>();
  return () => {
    for (const tasks of pids.map((pid) => `/proc/${pid}/task`)) {
      for (const thread of existsSync(tasks) ? readdirSync(tasks) : []) {
        try {
          const stat = readFileSync(`${tasks}/${thread}/stat`, "utf8");
          if (/\(C[12] Compiler/.test(stat)) cpuMsByThread.set(thread, parseProcessUsage(stat, "").cpuMs);
        } catch {
          // The thread has exited since the listing.
        }
      }
    }
    // Without a recognized compiler thread the time is unknown, and 0 would pass for a quiet compiler.
    return cpuMsByThread.size === 0 ? Number.NaN : sumOf([...cpuMsByThread.values()], (cpuMs) => cpuMs);
  };
}

/** Returns the total CPU time of this process's children that have exited, or NaN if unavailable. */
function exitedChildrenCpuMs(): number {
  if (!existsSync("/proc/self/stat")) return Number.NaN;
  // cutime and cstime, in ticks of 10 ms; see proc(5).
  const ticks = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)!.split(" ").slice(13, 15);
  return 10 * sumOf(ticks, Number);
}

/**
 * Returns a function that reports how many cores this process has used on average since this call, including its
 * children that have exited.
 */
export function watchOwnCores(): () => number {
  const usage = process.cpuUsage();
  const childrenMs = exitedChildrenCpuMs();
  const startMs = performance.now();
  return () => {
    const { user, system } = process.cpuUsage(usage);
    return ((user + system) / 1000 + exitedChildrenCpuMs() - childrenMs) / (performance.now() - startMs);
  };
}

/** Returns the sum of the processes' peak memory, or NaN if unavailable. */
export function memoryBytesOf(pids: readonly (number | undefined)[]): number {
  return sumOf(pids, (pid) => usageOf(pid)?.residentBytesPeak);
}

/** Returns NaN if any value is missing. */
export function sumOf<Item>(items: readonly Item[], figure: (item: Item) => number | undefined): number {
  return items.reduce((sum, item) => sum + (figure(item) ?? Number.NaN), 0);
}

/**
 * Returns a function that reports the fraction of CPU time stolen by the hypervisor since this call (NaN if
 * unavailable).
 */
export function watchSteal(): () => number {
  const before = cpuTicks();
  return () => {
    const after = cpuTicks();
    return (after.stolen - before.stolen) / (after.all - before.all);
  };
}

function cpuTicks(): { readonly stolen: number; readonly all: number } {
  if (!existsSync("/proc/stat")) return { stolen: Number.NaN, all: Number.NaN };
  // user, nice, system, idle, iowait, irq, softirq, steal
  const ticks = readFileSync("/proc/stat", "utf8").split(/\s+/, 9).slice(1).map(Number);
  return { stolen: ticks[7]!, all: sumOf(ticks, (each) => each) };
}

function usageOf(pid: number | undefined): ProcessUsage | undefined {
  return pid === undefined ? undefined : readProcessUsage(pid);
}
