import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { BenchCluster } from "../bench-cluster.ts";
import { cpuMsOf, memoryBytesOf } from "../figures.ts";

export const NULL_BROKER = "null broker";
const PROGRAM = fileURLToPath(new URL("null-broker.ts", import.meta.url));

function start(directory: string, ...args: readonly string[]): ChildProcess {
  const file = join(directory, "null-broker.data");
  return spawn(process.execPath, [...process.execArgv, PROGRAM, file, ...args], {
    stdio: ["pipe", "pipe", "inherit"],
  });
}

async function firstLine(child: ChildProcess): Promise<string> {
  for await (const line of createInterface({ input: child.stdout! })) return line;
  throw new Error("the null broker exited without output");
}

/** Runs `null-broker.ts` in a child process. */
export async function startNullBroker(directory: string): Promise<Omit<BenchCluster, "start">> {
  mkdirSync(directory, { recursive: true });
  const child = start(directory, "serve");
  const ended = once(child, "exit");
  return {
    name: NULL_BROKER,
    bootstrapServers: [`127.0.0.1:${await firstLine(child)}`],
    cpuMs: () => cpuMsOf([child.pid]),
    memoryBytes: () => memoryBytesOf([child.pid]),
    stop: () => {
      child.kill();
      return ended;
    },
  };
}

/** Measures the disk's write throughput in bytes per second, syncing every 8 MiB. */
export async function bareDisk(directory: string, seconds: number): Promise<number> {
  const child = start(directory, "disk", String(seconds));
  const speed = Number(await firstLine(child));
  child.kill();
  return speed;
}
