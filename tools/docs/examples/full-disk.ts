// Tests the procedure in docs/operations/full-disk.md: one of three nodes has a small disk, which another file fills.
import { spawnSync } from "node:child_process";
import { mkdirSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Cluster } from "./cluster.ts";
import type { Steps } from "./steps.ts";

const NODE = 3;
const DISK_MIB = 256;
const MIB = 1024 * 1024;
const WAIT_MS_MAX = 5 * 60_000;

export async function fillDisk({
  steps,
  directory,
  environment,
}: {
  steps: Steps;
  directory: string;
  environment: NodeJS.ProcessEnv;
}): Promise<void> {
  const name = "operations: A disk is full";
  const project = join(directory, "full-disk");
  const disk = join(project, "disk");
  mkdirSync(disk, { recursive: true });
  const mounted = spawnSync("mount", ["-t", "tmpfs", "-o", `size=${DISK_MIB}m`, "tmpfs", disk], { encoding: "utf8" });
  if (mounted.status !== 0)
    return steps.notTried(name, `cannot mount a small disk: ${mounted.stderr ?? mounted.error}`);
  try {
    await steps.try(name, () => fill({ project, disk, environment }));
  } finally {
    spawnSync("umount", [disk]);
  }
}

async function fill({
  project,
  disk,
  environment,
}: {
  project: string;
  disk: string;
  environment: NodeJS.ProcessEnv;
}): Promise<void> {
  const cluster = await Cluster.prepare(project, environment);
  const get = async (path: string) => (await fetch(`http://localhost:${cluster.port(NODE, 9292)}${path}`)).text();
  const waitForText = (path: string, text: string) =>
    until(`${path} reports: ${text}`, async () => (await get(path)).includes(text));
  try {
    await cluster.start((node) => (node === NODE ? join(disk, "data") : `data${node}`));
    await cluster.run("chronik topics create orders --partitions 3 --config min.insync.replicas=2");
    await cluster.run("echo before | chronik produce orders");
    // Fill all but 4 MiB, then produce more records than fit.
    const { bavail, bsize } = statfsSync(disk);
    writeFileSync(join(disk, "filler"), Buffer.alloc(bavail * bsize - 4 * MIB));
    await cluster.run(`yes ${"x".repeat(1000)} | head -n 50000 | chronik produce orders`);
    await waitForText("/readyz", "ready for fetch requests only: the disk is full");
    await waitForText("/status", '"diskFull": true');
    await waitForText("/in-sync", "replicas are not in sync");
    await cluster.run("echo meanwhile | chronik produce orders");
    rmSync(join(disk, "filler"));
    await waitForText("/in-sync", "in sync: 3 replicas");
    const records = await cluster.run("chronik consume orders | grep -c -v xxx");
    if (records.trim() !== "2") throw new Error(`expected 2 records, found ${records}`);
  } catch (error) {
    throw new Error(`${(error as Error).message}\n${cluster.log(NODE).slice(-3000)}`);
  } finally {
    await cluster.stop();
  }
}

async function until(what: string, condition: () => Promise<boolean>): Promise<void> {
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  while (!(await condition())) {
    if (performance.now() > deadlineMs) throw new Error(`timed out waiting until ${what}`);
    await sleep(200);
  }
}
