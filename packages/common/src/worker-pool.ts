import type { Worker } from "node:worker_threads";

/** A job on one record batch. */
export interface BatchWork {
  readonly batch: Uint8Array;
}

export interface WorkerPoolOptions<Job, Result> {
  /** Starts a thread that responds to each job with one message, in the order of the jobs. */
  readonly start: () => Worker;
  readonly threadsMax: number;
  /** Maximum number of jobs sent to one thread at a time. Further jobs wait for whichever thread is free first. */
  readonly jobsPerThreadMax: number;
  /** Whether a failed thread is replaced. If not, the pool shrinks, because a new thread might fail the same way. */
  readonly replacesFailed: boolean;
  /** Called when a thread cannot start or fails. */
  readonly onError: (error: Error, threadsLeft: number) => void;
  /** Completes the jobs of a failed thread, and all jobs once no thread is left. Runs on the event loop. */
  readonly fallback: (job: Job, done: (result: Result) => void) => void;
}

interface Task<Job, Result> {
  readonly job: Job;
  readonly done: (result: Result) => void;
}

/** Runs jobs on worker threads, which are started on demand and do not keep the process alive. */
export class WorkerPool<Job extends BatchWork, Result> {
  readonly #options: WorkerPoolOptions<Job, Result>;
  /** The tasks in flight on each thread, oldest first. */
  readonly #threads = new Map<Worker, Task<Job, Result>[]>();
  readonly #waiting: Task<Job, Result>[] = [];
  #threadsMax: number;

  constructor(options: WorkerPoolOptions<Job, Result>) {
    this.#options = options;
    this.#threadsMax = options.threadsMax;
  }

  run(job: Job, done: (result: Result) => void): void {
    if (this.#threadsMax === 0) return this.#options.fallback(job, done);
    this.#waiting.push({ job, done });
    this.#dispatch();
  }

  /** Terminates the threads. Jobs that are in flight or waiting never complete. */
  async close(): Promise<void> {
    const threads = [...this.#threads.keys()];
    this.#threads.clear();
    this.#waiting.length = 0;
    await Promise.all(threads.map((thread) => thread.terminate()));
  }

  #dispatch(): void {
    while (this.#waiting.length > 0) {
      const thread = this.#freeThread();
      if (thread === null) return;
      const task = this.#waiting.shift()!;
      this.#threads.get(thread)!.push(task);
      // Transfer a copy, because the batch's buffer may hold other data.
      const batch = new Uint8Array(task.job.batch);
      thread.postMessage({ ...task.job, batch }, [batch.buffer]);
    }
  }

  #freeThread(): Worker | null {
    for (const [thread, tasks] of this.#threads) if (tasks.length < this.#options.jobsPerThreadMax) return thread;
    if (this.#threads.size >= this.#threadsMax) return null;
    const thread = this.#options.start();
    thread.unref();
    thread.on("message", (result: Result) => this.#onResult(thread, result));
    thread.on("error", (error) => this.#onError(thread, error));
    thread.on("exit", (code) => {
      // A thread that has failed or was closed has already been removed.
      if (this.#threads.has(thread)) this.#onError(thread, new Error(`it exited with code ${code}`));
    });
    this.#threads.set(thread, []);
    return thread;
  }

  #onResult(thread: Worker, result: Result): void {
    const task = this.#threads.get(thread)?.shift();
    // Give the thread its next job first, so that it works while the callback runs.
    this.#dispatch();
    task?.done(result);
  }

  #onError(thread: Worker, error: Error): void {
    const { replacesFailed, onError, fallback } = this.#options;
    const tasks = this.#threads.get(thread) ?? [];
    if (this.#threads.delete(thread) && !replacesFailed) this.#threadsMax--;
    onError(error, this.#threadsMax);
    if (this.#threadsMax === 0) tasks.push(...this.#waiting.splice(0));
    for (const { job, done } of tasks) fallback(job, done);
    this.#dispatch();
  }
}
