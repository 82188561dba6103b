import { existsSync, readFileSync } from "node:fs";
import { type ProcessUsage, readProcessUsage } from "../src/process-usage.ts";

/** The mean of the middle two where their number is even. NaN of none. */
export function median(numbers: readonly number[]): number {
  const sorted = [...numbers].sort((a, b) => a - b);
  const [below, above] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return below === undefined || above === undefined ? Number.NaN : (below + above) / 2;
}

/** What processes have used since they were started. NaN where the system does not tell. */
export function cpuMsOf(pids: readonly (number | undefined)[]): number {
  return sumOf(pids, (pid) => usageOf(pid)?.cpuMs);
}

/** What processes have had in memory at most, one added to the other. NaN where the system does not tell. */
export function memoryBytesOf(pids: readonly (number | undefined)[]): number {
  return sumOf(pids, (pid) => usageOf(pid)?.residentBytesPeak);
}

/** NaN where one of the figures is not to be had. */
export function sumOf<Item>(items: readonly Item[], figure: (item: Item) => number | undefined): number {
  return items.reduce((sum, item) => sum + (figure(item) ?? Number.NaN), 0);
}

/**
 * Returns what says which part of the processors' time, from now until then, the host of this virtual machine gave to others ("steal"). NaN where the system
 * does not tell.
 */
export function watchSteal(): () => number {
  const before = processorTicks();
  return () => {
    const after = processorTicks();
    return (after.stolen - before.stolen) / (after.all - before.all);
  };
}

function processorTicks(): { readonly stolen: number; readonly all: number } {
  if (!existsSync("/proc/stat")) return { stolen: Number.NaN, all: Number.NaN };
  // user, nice, system, idle, iowait, irq, softirq, steal
  const ticks = readFileSync("/proc/stat", "utf8").split(/\s+/, 9).slice(1).map(Number);
  return { stolen: ticks[7]!, all: sumOf(ticks, (each) => each) };
}

function usageOf(pid: number | undefined): ProcessUsage | undefined {
  return pid === undefined ? undefined : readProcessUsage(pid);
}
