/**
 * Gives simulated processes the resource statistics of a small service on a mostly idle host. Services put them in
 * logs and health checks, where the real values would make each run of a seed different.
 */
import os from "node:os";
import { uptimeMs } from "./clocks.ts";
import { intercept } from "./intercept.ts";
import { GLOBALS } from "./realms.ts";
import type { VirtualProcess } from "./virtual-process.ts";

const MIB = 1024 * 1024;

const MEMORY: NodeJS.MemoryUsage = {
  rss: 80 * MIB,
  heapTotal: 40 * MIB,
  heapUsed: 20 * MIB,
  external: 2 * MIB,
  arrayBuffers: MIB,
};

export function installResourceUsage(): void {
  intercept(os, "loadavg", () => [0.25, 0.25, 0.25]);
  intercept(os, "freemem", () => 4096 * MIB);
  // The real total could be less than the free memory.
  intercept(os, "totalmem", () => 8192 * MIB);
  for (const { process: object } of GLOBALS) {
    intercept(object.memoryUsage, "rss", () => MEMORY.rss);
    intercept(object, "memoryUsage", () => ({ ...MEMORY }));
    for (const name of ["cpuUsage", "threadCpuUsage"] as const) {
      intercept(object, name, ({ process, args: [previous] }) => {
        const { user, system } = cpuUsage(process);
        return { user: user - (previous?.user ?? 0), system: system - (previous?.system ?? 0) };
      });
    }
    intercept(object, "resourceUsage", ({ process, original }) => {
      const { user, system } = cpuUsage(process);
      const counters = Object.fromEntries(Object.keys(Object(original())).map((key) => [key, 0]));
      return { ...counters, userCPUTime: user, systemCPUTime: system, maxRSS: MEMORY.rss / 1024 };
    });
  }
}

/** Returns microseconds: 50 ms for the startup, and then 5% of one core. */
function cpuUsage(process: VirtualProcess): NodeJS.CpuUsage {
  const system = 10_000 + Math.floor(uptimeMs(process) * 10);
  return { user: 4 * system, system };
}
