import { type ChildProcess, fork } from "node:child_process";

const WORKER_FLAGS = [
  // Stack traces refer to the sources instead of the bundle.
  "--enable-source-maps",
  // Limits the memory of a run that leaks.
  "--max-old-space-size=4096",
  // Most allocations are short-lived. A larger young generation halves the garbage collection time.
  "--max-semi-space-size=64",
  // Every core already runs a worker, so background compilation costs more than it gains.
  "--no-concurrent-recompilation",
];

export interface WorkerPoolOptions<Task, Result> {
  /** A bundle that replies to each message with one message; see `serve`. */
  readonly file: string;
  readonly jobs: number;
  /** Timeout per task, in milliseconds. */
  readonly taskMsMax: number;
  /** Returns the next task, or undefined if there are no more. */
  readonly next: () => Task | undefined;
  readonly onResult: (task: Task, result: Result) => void;
  /** Called if the worker exited or timed out, so the task has no result. Other tasks continue. */
  readonly onLost: (task: Task, why: string, isTimeout: boolean) => void;
}

/** A pool of worker processes that share tasks. Results do not depend on which worker runs a task. */
export class WorkerPool<Task extends object, Result> {
  readonly #options: WorkerPoolOptions<Task, Result>;
  readonly #running = new Set<ChildProcess>();
  #stopped = false;

  constructor(options: WorkerPoolOptions<Task, Result>) {
    this.#options = options;
  }

  /** Resolves when every task has completed or was lost, or when the pool is stopped. */
  async run(): Promise<void> {
    await Promise.all(Array.from({ length: this.#options.jobs }, () => this.#work()));
  }

  /** Starts no more tasks and aborts the running ones. */
  stop(): void {
    this.#stopped = true;
    for (const child of this.#running) child.kill("SIGKILL");
  }

  async #work(): Promise<void> {
    const { next, onResult, onLost, file } = this.#options;
    let child: ChildProcess | null = null;
    for (let task = next(); task !== undefined && !this.#stopped; task = next()) {
      if (child === null) {
        child = fork(file, {
          serialization: "advanced",
          execArgv: WORKER_FLAGS,
          stdio: ["ignore", "inherit", "inherit", "ipc"],
        });
        this.#running.add(child);
      }
      const outcome = await runTask<Task, Result>(child, task, this.#options.taskMsMax);
      if (this.#stopped) break;
      if ("result" in outcome) {
        onResult(task, outcome.result);
      } else {
        child.kill("SIGKILL");
        this.#running.delete(child);
        child = null;
        onLost(task, outcome.why, outcome.isTimeout === true);
      }
    }
    child?.kill("SIGKILL");
    if (child !== null) this.#running.delete(child);
  }
}

type Outcome<Result> = { readonly result: Result } | { readonly why: string; readonly isTimeout?: boolean };

function runTask<Task extends object, Result>(
  child: ChildProcess,
  task: Task,
  msMax: number,
): Promise<Outcome<Result>> {
  return new Promise((resolve) => {
    const end = (outcome: Outcome<Result>) => {
      clearTimeout(timer);
      child.off("message", onMessage).off("exit", exited).off("error", failed);
      resolve(outcome);
    };
    const onMessage = (result: unknown) => end({ result: result as Result });
    const exited = (code: number | null, signal: string | null) =>
      end({ why: `its process exited with ${signal ?? `code ${code}`}` });
    const failed = (error: Error) => end({ why: `its process failed: ${error.message}` });
    const timer = setTimeout(() => end({ why: `timed out after ${msMax / 1000} s`, isTimeout: true }), msMax);
    child.on("message", onMessage).on("exit", exited).on("error", failed);
    child.send(task);
  });
}
