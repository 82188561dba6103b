import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { BenchCluster } from "../bench-cluster.ts";
import { cpuMsOf, memoryBytesOf } from "../figures.ts";

export const CHRONIK = "Chronik";
/** A contender's name continues with the version. */
export const KAFKA = "Apache Kafka";
export const NODE_RS = "@node-rs/crc32";
export const BACKUP_OFF = "backup off";
/** Chronik with uncompressed batches of the size of the compressed ones. */
export const UNCOMPRESSED = "uncompressed";
export const NULL_BROKER = "null broker";
export const FLOOR = "floor";
export const DISK = "disk";
/** An upper bound for a journal on its own device. */
export const TMPFS_JOURNAL = "journal on tmpfs (upper bound)";

function start(program: string, file: string, ...args: readonly string[]): ChildProcess {
  const path = fileURLToPath(new URL(program, import.meta.url));
  return spawn(process.execPath, [...process.execArgv, path, file, ...args], {
    stdio: ["pipe", "pipe", "inherit"],
  });
}

async function firstLine(child: ChildProcess): Promise<string> {
  for await (const line of createInterface({ input: child.stdout! })) return line;
  throw new Error(`${child.spawnargs.join(" ")} exited without output`);
}

/** Runs `null-broker.ts` in a child process. */
export async function startNullBroker(directory: string): Promise<Omit<BenchCluster, "start">> {
  mkdirSync(directory, { recursive: true });
  const child = start("null-broker.ts", join(directory, "null-broker.data"), "serve");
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

/** Runs `floor-node.ts` in one child process per node. */
export async function startFloor(directory: string, nodes: number): Promise<Omit<BenchCluster, "start">> {
  const children = Array.from({ length: nodes }, (_, at) =>
    start("floor-node.ts", join(directory, `floor-${at}.data`)),
  );
  const ended = Promise.all(children.map((child) => once(child, "exit")));
  const stop = (): Promise<unknown> => {
    for (const child of children) child.kill();
    return ended;
  };
  try {
    const ports = (await Promise.all(children.map(firstLine))).map((line) => JSON.parse(line) as [number, number]);
    for (const [index, child] of children.entries()) {
      child.stdin!.write(JSON.stringify(ports.toSpliced(index, 1).map(([, peerPort]) => peerPort)));
      await firstLine(child);
    }
    const pids = children.map(({ pid }) => pid);
    const bootstrapServers = ports.map(([port]) => `127.0.0.1:${port}`);
    return { name: FLOOR, bootstrapServers, cpuMs: () => cpuMsOf(pids), memoryBytes: () => memoryBytesOf(pids), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** Measures the disk's write throughput in bytes per second, syncing every 8 MiB. */
export async function bareDisk(directory: string, seconds: number): Promise<number> {
  const file = join(directory, "disk.data");
  const child = start("null-broker.ts", file, "disk", String(seconds));
  const speed = Number(await firstLine(child));
  child.kill();
  await once(child, "exit");
  rmSync(file);
  return speed;
}
