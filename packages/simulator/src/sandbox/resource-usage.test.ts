import os from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { installSandbox } from "./install.ts";
import { runProcess } from "./testing/run-process.ts";

test("resource statistics depend only on the simulated time", async () => {
  const { result } = await runProcess(async () => {
    const start = process.cpuUsage();
    await sleep(2000);
    return {
      cpu: [process.cpuUsage(), process.cpuUsage(start), process.threadCpuUsage(start)],
      memory: process.memoryUsage(),
      rss: process.memoryUsage.rss(),
      resources: process.resourceUsage(),
      host: [os.uptime(), os.loadavg(), os.freemem(), os.totalmem()],
    };
  });
  expect(result).toMatchObject({
    cpu: [
      { user: 120_000, system: 30_000 },
      { user: 80_000, system: 20_000 },
      { user: 80_000, system: 20_000 },
    ],
    memory: { rss: 80 * 2 ** 20, heapUsed: 20 * 2 ** 20 },
    rss: 80 * 2 ** 20,
    resources: { userCPUTime: 120_000, systemCPUTime: 30_000, maxRSS: 80 * 1024, minorPageFault: 0 },
    host: [3602, [0.25, 0.25, 0.25], 2 ** 32, 2 ** 33],
  });
});

test("resource statistics are real for other code", () => {
  installSandbox();
  expect(process.memoryUsage().heapUsed).not.toBe(20 * 2 ** 20);
  expect(process.resourceUsage().minorPageFault).toBeGreaterThan(0);
});
