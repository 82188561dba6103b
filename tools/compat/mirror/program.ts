import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { text } from "node:stream/consumers";
import { within } from "../../../packages/chaos-cli/src/wait-for.ts";

const STOP_MS_MAX = 180_000;
/** A JVM exits with this code after it has run its shutdown hooks for SIGTERM. */
const JVM_TERMINATED = 143;

/** A process that runs until it is told to stop. */
export class Program implements AsyncDisposable {
  readonly #child: ChildProcess;
  readonly #logFile: string;
  readonly #output: Promise<string>;
  /** The exit code, the signal, or why it could not be started. */
  readonly #ended: Promise<number | string>;
  #isStopping = false;

  /** @param onFailure Is called if it exits earlier. */
  constructor([program, ...args]: readonly string[], logFile: string, onFailure: (error: Error) => void) {
    const log = openSync(logFile, "a");
    this.#child = spawn(program!, args, { stdio: ["ignore", "pipe", log] });
    closeSync(log);
    this.#logFile = logFile;
    this.#output = text(this.#child.stdout!);
    this.#ended = new Promise((resolve) => {
      this.#child.once("exit", (code, signal) => resolve(code ?? signal!));
      this.#child.once("error", (error) => resolve(error.message));
    });
    void this.#ended.then((how) => this.#isStopping || onFailure(this.#failure(how)));
  }

  /** Sends SIGTERM, and returns its standard output. @throws Error unless it shuts down cleanly. */
  async stop(): Promise<string> {
    const what = `a program to stop; its log is ${this.#logFile}`;
    const how = await within({ what, timeoutMs: STOP_MS_MAX }, this.#end("SIGTERM"));
    if (how !== 0 && how !== JVM_TERMINATED) throw this.#failure(how);
    return this.#output;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#end("SIGKILL");
  }

  #end(signal: NodeJS.Signals): Promise<number | string> {
    this.#isStopping = true;
    this.#child.kill(signal);
    return this.#ended;
  }

  #failure(how: number | string): Error {
    return new Error(`a program has ended (${how}); its log is ${this.#logFile}`);
  }
}
