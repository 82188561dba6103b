import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import type { Command } from "./chronik-command.ts";

export interface NodeProcessOptions {
  readonly nodeId: number;
  readonly command: Command;
  /** The node's output is appended to this file. */
  readonly logFile: string;
}

/** One process of a node, from spawn to exit. */
export class NodeProcess {
  readonly nodeId: number;
  readonly #child: ChildProcess;
  readonly #ready: Promise<void>;
  readonly #ended: Promise<string>;
  #isRunning = true;
  #isPaused = false;

  constructor({ nodeId, command, logFile }: NodeProcessOptions) {
    this.nodeId = nodeId;
    const [program, ...args] = command;
    const log = openSync(logFile, "a");
    // The node reports readiness over the IPC channel, and stops if the channel closes.
    this.#child = spawn(program, args, { stdio: ["ignore", log, log, "ipc"] });
    closeSync(log);
    this.#ended = new Promise((resolve) => {
      this.#child.once("exit", (code, signal) => resolve(signal ?? `exit code ${code}`));
      this.#child.once("error", (error) => resolve(error.message));
    });
    void this.#ended.then(() => {
      this.#isRunning = false;
    });
    const reported = new Promise<void>((resolve) => this.#child.once("message", () => resolve()));
    this.#ready = Promise.race([
      reported,
      this.#ended.then((how) => {
        throw new Error(`node ${nodeId} exited before it was ready (${how}); its log: ${logFile}`);
      }),
    ]);
    // Avoid an unhandled rejection. Callers of `ready` still get the error.
    this.#ready.catch(() => {});
  }

  /** Undefined if the process could not be spawned. */
  get pid(): number | undefined {
    return this.#child.pid;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Whether the process is running and not suspended by SIGSTOP. */
  get isAwake(): boolean {
    return this.#isRunning && !this.#isPaused;
  }

  /** Resolves when the node reports that it serves clients. @throws Error if it exits first. */
  ready(): Promise<void> {
    return this.#ready;
  }

  /** Sends SIGKILL. Resolves when the process has exited. */
  async kill(): Promise<void> {
    this.signal("SIGKILL");
    await this.#ended;
  }

  /** Sends SIGTERM, then SIGKILL after the timeout. Resolves to a description of the exit. */
  async stop(stopMsMax: number): Promise<string> {
    this.signal("SIGTERM");
    // A suspended process would never handle the signal.
    this.signal("SIGCONT");
    const timer = setTimeout(() => this.signal("SIGKILL"), stopMsMax);
    const how = await this.#ended;
    clearTimeout(timer);
    return how;
  }

  signal(signal: NodeJS.Signals): void {
    if (signal === "SIGSTOP") this.#isPaused = true;
    if (signal === "SIGCONT") this.#isPaused = false;
    if (this.#isRunning) this.#child.kill(signal);
  }
}
