import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { Endpoint } from "../exchange.ts";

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

/** A child process running `null-broker.ts`. */
export class NullBroker {
  readonly endpoint: Endpoint;
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess, port: number) {
    this.#child = child;
    this.endpoint = { host: "127.0.0.1", port };
  }

  get pid(): number {
    return this.#child.pid!;
  }

  static async start(directory: string): Promise<NullBroker> {
    const child = start(directory, "serve");
    return new NullBroker(child, Number(await firstLine(child)));
  }

  async stop(): Promise<void> {
    const ended = once(this.#child, "exit");
    this.#child.kill();
    await ended;
  }
}

/** Measures the disk's write throughput in bytes per second, syncing every 8 MiB. */
export async function bareDisk(directory: string, seconds: number): Promise<number> {
  const child = start(directory, "disk", String(seconds));
  const speed = Number(await firstLine(child));
  child.kill();
  return speed;
}
