/* The simplest programs that write durably. They take turns like the brokers, because a shared host's speed drifts. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { open, rm } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { cpuMsOf } from "../figures.ts";
import type { Contender } from "./contenders.ts";

export const FLOOR = "floor";
export const DISK = "disk";

const SYNC_BYTES = 8 * 1024 * 1024;
/** The file is overwritten from the start at this size, so that it does not fill the disk. */
const FILE_BYTES = 1024 * 1024 * 1024;

/** Writes and syncs in a loop, and returns the bytes per second. */
export async function measureDisk(directory: string, seconds: number): Promise<number> {
  const path = join(directory, "disk.data");
  const chunk = Buffer.alloc(SYNC_BYTES, "chronik ");
  await using cleanup = new AsyncDisposableStack();
  const file = cleanup.use(await open(path, "w"));
  cleanup.defer(() => rm(path));
  const startMs = performance.now();
  let bytes = 0;
  while (performance.now() - startMs < seconds * 1000) {
    bytes += (await file.write(chunk, { position: bytes % FILE_BYTES })).bytesWritten;
    await file.datasync();
  }
  return (1000 * bytes) / (performance.now() - startMs);
}

/** Runs `floor-node.ts` in one child process per node. */
export async function startFloor(directory: string, nodes: number): Promise<Contender> {
  const program = [...process.execArgv, join(import.meta.dirname, "floor-node.ts")];
  const children = Array.from({ length: nodes }, (_, index) =>
    spawn(process.execPath, [...program, join(directory, `floor-${index}.data`)], {
      stdio: ["pipe", "pipe", "inherit"],
    }),
  );
  const ended = Promise.all(children.map((child) => once(child, "exit")));
  const stop = async (): Promise<void> => {
    for (const child of children) child.kill();
    await ended;
  };
  try {
    const ports = (await Promise.all(children.map(firstLine))).map((line) => JSON.parse(line) as [number, number]);
    for (const [index, child] of children.entries()) {
      child.stdin.write(JSON.stringify(ports.toSpliced(index, 1).map(([, peerPort]) => peerPort)));
      await firstLine(child);
    }
    const pids = children.map(({ pid }) => pid);
    const bootstrapServers = ports.map(([port]) => `127.0.0.1:${port}`);
    return { name: FLOOR, bootstrapServers, cpuMs: () => cpuMsOf(pids), [Symbol.asyncDispose]: stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

async function firstLine(child: ChildProcess): Promise<string> {
  for await (const line of createInterface({ input: child.stdout! })) return line;
  throw new Error(`${child.spawnargs.join(" ")} exited without output`);
}
