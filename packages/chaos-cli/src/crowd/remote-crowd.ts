import { type ChildProcess, execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { within } from "../wait-for.ts";
import type { CrowdOptions, CrowdSizes } from "./crowd.ts";

/** Relative to the bundle's directory. */
const PROGRAM = fileURLToPath(new URL("./crowd-process.js", import.meta.url));
/** File descriptors needed besides connections, such as a node's logs. */
const OTHER_FILES = 300;

/** Runs a `Crowd` in a child process. */
export class RemoteCrowd {
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess) {
    this.#child = child;
  }

  /** Resolves when all connections are open. @throws Error on timeout. */
  static async connect(
    options: CrowdOptions,
    limits: { timeoutMs: number; signal: AbortSignal },
  ): Promise<RemoteCrowd> {
    const child = fork(PROGRAM, [JSON.stringify(options)], { stdio: ["ignore", "ignore", "inherit", "ipc"] });
    const crowd = new RemoteCrowd(child);
    const ended = once(child, "exit").then(() => {
      throw new Error("the crowd could not connect");
    });
    ended.catch(() => {});
    try {
      await within({ what: "the crowd to connect", ...limits }, Promise.race([once(child, "message"), ended]));
      return crowd;
    } catch (error) {
      await crowd.disconnect();
      throw error;
    }
  }

  /** Returns how many are still connected. */
  async count(): Promise<CrowdSizes> {
    const reply = once(this.#child, "message");
    this.#child.send("count");
    const [sizes] = (await reply) as [CrowdSizes];
    return sizes;
  }

  /** Resolves when the process has exited, which closes all its connections. */
  async disconnect(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return;
    const ended = once(this.#child, "exit");
    this.#child.kill("SIGKILL");
    await ended;
  }
}

/** @throws Error if the open file limit is too low for this many connections. */
export function requireFiles(connections: number, limit = openFilesLimit()): void {
  const needed = connections + OTHER_FILES;
  if (limit >= needed) return;
  throw new Error(
    `the open file limit is ${limit}, but the node and its clients each need ${needed}: raise it with ulimit ` +
      `-n ${needed}, or reduce --idle`,
  );
}

/** Node.js has already raised its soft limit to the maximum, and child processes inherit it. */
function openFilesLimit(): number {
  const limit = execFileSync("sh", ["-c", "ulimit -n"], { encoding: "utf8" }).trim();
  return limit === "unlimited" ? Number.POSITIVE_INFINITY : Number(limit);
}
