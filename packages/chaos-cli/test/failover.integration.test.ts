import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";
import { isFree } from "../src/free-ports.ts";
import type { Report } from "../src/report.ts";

const CLI = fileURLToPath(new URL("../dist/cli.js", import.meta.url));

/** Above the ports of the server's tests, which run at the same time. */
const PORTS_FROM = 30_000;
const CLUSTER_PORTS = 9;

async function findBasePort(): Promise<number> {
  for (let base = PORTS_FROM; ; base += CLUSTER_PORTS) {
    const free = await Promise.all(Array.from({ length: CLUSTER_PORTS }, (_, at) => isFree(base + at)));
    if (free.every(Boolean)) return base;
  }
}

async function run(...args: string[]) {
  if (!existsSync(CLI)) throw new Error(`${CLI} does not exist: build the package first`);
  const basePort = String(await findBasePort());
  const child = spawn(process.execPath, [CLI, ...args, "--base-port", basePort], { stdio: ["ignore", "pipe", "pipe"] });
  const output = { stdout: "", stderr: "" };
  child.stdout.on("data", (bytes) => {
    output.stdout += bytes;
  });
  child.stderr.on("data", (bytes) => {
    output.stderr += bytes;
  });
  const exited = once(child, "close").then(([code]) => code as number | null);
  return { child, output, exited };
}

it("killing a leader does not lose, duplicate or reorder records", async () => {
  const { output, exited } = await run("failover", "--json");
  const code = await exited;
  expect(output.stderr).toContain("[7/7]");
  expect(output.stderr).toContain("100 distinct of 100");
  const report = JSON.parse(output.stdout) as Report;
  expect(report).toMatchObject({ scenario: "failover", passed: true, runs: [{ passed: true }] });
  expect(report.runs[0]?.tookMs).toBeGreaterThan(0);
  expect(code).toBe(0);
});

// This seed kills a coordinator, a producer and a partition leader. Recovery after each is slow on a busy machine.
it("transactions stay atomic when nodes and producers are killed", { tags: "long", timeout: 300_000 }, async () => {
  const { output, exited } = await run("transactions", "--kills", "3", "--seed", "99", "--json");
  const code = await exited;
  expect(output.stderr).toContain("transactions complete and unique");
  const report = JSON.parse(output.stdout) as Report;
  expect(report).toMatchObject({ scenario: "transactions", passed: true, runs: [{ passed: true }] });
  expect(code).toBe(0);
});

it("an interrupted run reports the signal, fails, and leaves no node running", { tags: "long" }, async () => {
  const { child, output, exited } = await run("failover");
  while (!output.stdout.includes("[2/7]")) await sleep(20);
  const ports = [...output.stdout.matchAll(/127\.0\.0\.1:(\d+)/g)].map((match) => Number(match[1]));
  expect(ports).toHaveLength(3);
  child.kill("SIGINT");
  expect(await exited).toBe(1);
  expect(output.stdout).toContain("FAILED: interrupted by SIGINT");
  for (const port of ports) await expect(fetch(`http://127.0.0.1:${port}/`)).rejects.toThrow();
});
