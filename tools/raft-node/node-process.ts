/**
 * A child process that runs one Raft node. It reads requests from its standard input and writes responses to its
 * standard output, one JSON document per line and in any order. It exits at the end of its input, so it does not
 * outlive its parent. `serve.ts` is the child's side.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { closeSync, openSync } from "node:fs";
import { createInterface } from "node:readline";

export interface Request {
  readonly id: number;
  readonly method: string;
  readonly params: unknown;
}

export interface Response {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: string;
  /** The outcome of a `RaftNodeError`. Other errors have none. */
  readonly outcome?: Outcome | undefined;
}

type Outcome = "notApplied" | "unknown" | "applied";
/** The methods of a child, each with at most one parameter. */
export type Methods<Api> = Record<keyof Api, (params: never) => unknown>;

export class CallError extends Error {
  /** Undefined if the failure is unexpected even during a fault. */
  readonly outcome: Outcome | undefined;

  constructor(message: string, outcome: Outcome | undefined) {
    super(message);
    this.outcome = outcome;
  }
}

/** Returns the command that runs a TypeScript file with the Node.js and the loader of this process. */
export function typeScriptCommand(file: string, ...nodeFlags: string[]): string[] {
  return [process.execPath, ...process.execArgv, ...nodeFlags, file];
}

export class NodeProcess<Api extends Methods<Api>> {
  /** Resolves to the signal or the exit code. */
  readonly exited: Promise<string | number>;
  readonly #name: string;
  readonly #child: ChildProcess;
  readonly #pending = new Map<number, (response: Response) => void>();
  #nextId = 0;
  #isRunning = true;

  /** The child's standard error is appended to `logFile`. */
  constructor(name: string, [program, ...args]: readonly string[], logFile: string) {
    this.#name = name;
    const log = openSync(logFile, "a");
    this.#child = spawn(program!, args, { stdio: ["pipe", "pipe", log] });
    closeSync(log);
    // A write fails if the child has just died. The exit below fails the request.
    this.#child.stdin!.on("error", () => {});
    createInterface({ input: this.#child.stdout! }).on("line", (line) => {
      // A kill can truncate the last line.
      if (!line.endsWith("}")) return;
      const response = JSON.parse(line) as Response;
      this.#pending.get(response.id)?.(response);
    });
    this.exited = new Promise((resolve) => {
      this.#child.on("close", (code, signal) => {
        this.#isRunning = false;
        const status = signal ?? code!;
        for (const [id, settle] of this.#pending) settle({ id, error: `exited with ${status}`, outcome: "unknown" });
        resolve(status);
      });
    });
  }

  get pid(): number {
    return this.#child.pid!;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Calls a method of the child. Rejects with a `CallError`; after a timeout the child may still execute the call. */
  call<Method extends keyof Api & string>(
    method: Method,
    params?: Parameters<Api[Method]>[0],
    timeoutMs = 120_000,
  ): Promise<Awaited<ReturnType<Api[Method]>>> {
    const id = this.#nextId++;
    return new Promise((resolve, reject) => {
      const settle = ({ result, error, outcome }: Response): void => {
        clearTimeout(timer);
        this.#pending.delete(id);
        if (error === undefined) resolve(result as Awaited<ReturnType<Api[Method]>>);
        else reject(new CallError(`${method} on ${this.#name} failed: ${error}`, outcome));
      };
      const timer = setTimeout(settle, timeoutMs, { id, error: `no response in ${timeoutMs} ms`, outcome: "unknown" });
      if (!this.#isRunning) return settle({ id, error: "the process is not running", outcome: "notApplied" });
      this.#pending.set(id, settle);
      this.#child.stdin!.write(`${JSON.stringify({ id, method, params })}\n`);
    });
  }

  async kill(): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.exited;
  }
}
