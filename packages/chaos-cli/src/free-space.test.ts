import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { runScenario } from "./runner.ts";

// As older versions of Node.js see virtiofs: without `frsize`, and with a transfer size of 256 blocks.
vi.mock("node:fs", async (original) => ({
  ...(await original<typeof import("node:fs")>()),
  statfsSync: () => ({ type: 0x65735546, bsize: 1024 * 1024, blocks: 4_000_000, bavail: 1_000_000 }),
}));
vi.mock("node:child_process", async (original) => ({
  ...(await original<typeof import("node:child_process")>()),
  spawnSync: () => ({ stdout: "4096\n" }),
}));

test.runIf(process.platform === "linux")("counts the free space in blocks, not in transfer sizes", async () => {
  const data = mkdtempSync(join(tmpdir(), "chaos-free-space-"));
  onTestFinished(() => rmSync(data, { recursive: true }));
  const run = async () => ({ passed: true, summary: "ran", tookMs: 1, details: {} });
  const scenario = { name: "fake", stepCount: 1, measure: "time", diskBytes: 23e9, run };
  const running = runScenario(scenario, { data, chronik: process.execPath, print: () => {} });
  await expect(running).rejects.toThrow("fake needs about 23 GB, but only 4 GB are free");
});
