import type { ResourceLimits } from "node:worker_threads";
import { Piscina } from "piscina";

const RESOURCE_LIMITS: ResourceLimits = {
  // Limits the memory of a run that leaks.
  maxOldGenerationSizeMb: 4096,
  // Most allocations are short-lived. A larger young generation halves the garbage collection time.
  maxYoungGenerationSizeMb: 192,
};

export interface WorkerPoolOptions<Task, Result> {
  /** A bundle whose default export runs a task and returns its result. */
  readonly file: string;
  readonly jobs: number;
  /** Timeout per task, in milliseconds. */
  readonly taskMsMax: number;
  /** Returns the next task, or undefined if there are no more. */
  readonly next: () => Task | undefined;
  readonly onResult: (task: Task, result: Result) => void;
  /** Called if the task threw, exited or timed out, so the task has no result. Other tasks continue. */
  readonly onLost: (task: Task, why: string, isTimeout: boolean) => void;
}

/** Runs tasks on worker threads. Results do not depend on which worker runs a task. */
export class WorkerPool<Task extends object, Result> {
  readonly #options: WorkerPoolOptions<Task, Result>;
  readonly #stopped = new AbortController();

  constructor(options: WorkerPoolOptions<Task, Result>) {
    this.#options = options;
  }

  /** Resolves when every task has completed or was lost, or when the pool is stopped. */
  async run(): Promise<void> {
    await Promise.all(Array.from({ length: this.#options.jobs }, () => this.#work()));
  }

  /** Starts no more tasks and aborts the running ones. */
  stop(): void {
    this.#stopped.abort();
  }

  /** Each loop has its own thread, so that a task never spends its timeout waiting behind another. */
  async #work(): Promise<void> {
    const { next, onResult, onLost, file, taskMsMax } = this.#options;
    const stopped = this.#stopped.signal;
    const thread = new Piscina<Task, Result>({
      filename: file,
      // With a minimum, an aborted thread would be replaced at once, and might load the bundle after it was deleted.
      minThreads: 0,
      maxThreads: 1,
      idleTimeout: Number.POSITIVE_INFINITY,
      resourceLimits: RESOURCE_LIMITS,
      // Stack traces refer to the sources instead of the bundle.
      execArgv: ["--enable-source-maps"],
      // A thread that blocks between tasks would hold back what it has printed.
      atomics: "disabled",
    });
    try {
      for (let task = next(); task !== undefined && !stopped.aborted; task = next()) {
        const timeout = AbortSignal.timeout(taskMsMax);
        const [outcome] = await Promise.allSettled([thread.run(task, { signal: AbortSignal.any([stopped, timeout]) })]);
        if (stopped.aborted) break;
        if (outcome.status === "fulfilled") onResult(task, outcome.value);
        else if (timeout.aborted) onLost(task, `timed out after ${taskMsMax / 1000} s`, true);
        else onLost(task, `its thread failed: ${outcome.reason?.stack ?? outcome.reason}`, false);
      }
    } finally {
      await thread.destroy();
    }
  }
}
