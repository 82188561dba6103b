import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { ReadyMessage } from "../../node/ready-message.ts";
import { STOP_MESSAGE } from "../stop-signals.ts";

/** How a node's process exited. */
export interface NodeExit {
  /** "exit code 1", "signal SIGKILL". */
  readonly description: string;
  /** Null if the process was killed by a signal or could not be spawned. */
  readonly code: number | null;
  /** The last lines of its stderr. */
  readonly stderrTail: readonly string[];
}

export interface NodeProcessOptions {
  readonly nodeId: number;
  /** The program and its arguments. */
  readonly command: readonly [string, ...string[]];
  readonly onLine: (line: string) => void;
  /** Called when the node is ready, with its addresses. */
  readonly onReady: (addresses: ReadyMessage) => void;
}

const STDERR_LINES_MAX = 20;

/**
 * One node as a child process. The child stops when the IPC channel closes, so it is never orphaned, however this
 * process exits.
 */
export class NodeProcess {
  readonly nodeId: number;
  readonly #child: ChildProcess;
  /** Resolves when the process has exited. */
  readonly ended: Promise<NodeExit>;
  readonly #stderrTail: string[] = [];
  #isRunning = true;

  constructor({ nodeId, command, onLine, onReady }: NodeProcessOptions) {
    this.nodeId = nodeId;
    const [program, ...args] = command;
    this.#child = spawn(program, args, { stdio: ["ignore", "pipe", "pipe", "ipc"] });
    const onError = (line: string) => {
      if (this.#stderrTail.push(line) > STDERR_LINES_MAX) this.#stderrTail.shift();
      onLine(line);
    };
    createInterface({ input: this.#child.stdout! }).on("line", onLine);
    createInterface({ input: this.#child.stderr! }).on("line", onError);
    this.#child.on("message", (message: ReadyMessage | null) => {
      if (message?.kind === "ready") onReady(message);
    });
    this.ended = new Promise((resolve) => {
      const end = (description: string, code: number | null) => {
        this.#isRunning = false;
        resolve({ description, code, stderrTail: this.#stderrTail });
      };
      // "close" follows the last line of output. "error" means that the program could not be spawned.
      this.#child.on("close", (code, signal) => end(signal === null ? `exit code ${code}` : `signal ${signal}`, code));
      this.#child.on("error", (error) => end(error.message, null));
    });
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Requests a clean shutdown. On Windows every signal kills the process, so the request is sent over IPC. */
  stop(): void {
    if (!this.#isRunning) return;
    // Sending fails only if the node is already exiting.
    if (process.platform === "win32") this.#child.send(STOP_MESSAGE, () => {});
    else this.#child.kill("SIGTERM");
  }

  kill(): void {
    if (this.#isRunning) this.#child.kill("SIGKILL");
  }
}
