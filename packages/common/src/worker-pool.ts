import type { Worker } from "node:worker_threads";

/** A job on one record batch. */
export interface BatchWork {
  readonly batch: Uint8Array;
}

/** A job in the form in which it is posted. */
export interface ThreadMessage {
  readonly message: unknown;
  /** Bytes in the message whose whole buffer moves to the thread. */
  readonly transferred: Uint8Array;
}

/** Transfers a copy of the batch, because its buffer may hold other data. */
export function withCopiedBatch(job: BatchWork): ThreadMessage {
  const batch = new Uint8Array(job.batch);
  return { message: { ...job, batch }, transferred: batch };
}

export interface WorkerPoolOptions<Job, Result> {
  /** Starts a thread that responds to each job with one message, in the order of the jobs. */
  readonly start: () => Worker;
  readonly threadsMax: number;
  /** Maximum number of jobs sent to one thread at a time. Further jobs wait for whichever thread is free first. */
  readonly jobsPerThreadMax: number;
  /** A thread ends after one to two such periods without a job. Default: never. */
  readonly idleMsMax?: number;
  /** Called when a job is sent to its thread. */
  readonly encode: (job: Job) => ThreadMessage;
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

/**
 * Runs jobs on worker threads, which are started on demand.
 *
 * A job is copied only when a thread has a slot for it, so waiting jobs take no extra memory. `piscina` needs the copy
 * when the job is submitted, and cannot be bundled.
 */
export class WorkerPool<Job, Result> {
  readonly #options: WorkerPoolOptions<Job, Result>;
  /** The tasks in flight on each thread, oldest first. */
  readonly #threads = new Map<Worker, Task<Job, Result>[]>();
  readonly #waiting: Task<Job, Result>[] = [];
  /** The threads that have had no job since the last check. */
  #unused = new Set<Worker>();
  /** The newest thread until its first response. Its queue is full because it is starting, not because of the load. */
  #starting: Worker | null = null;
  #idleCheck: NodeJS.Timeout | undefined;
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
    clearTimeout(this.#idleCheck);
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
      this.#unused.delete(thread);
      const { message, transferred } = this.#options.encode(task.job);
      thread.postMessage(message, [transferred.buffer as ArrayBuffer]);
    }
  }

  /** Prefers the oldest of the least busy threads, so that the others can become idle. Starts one if all are full. */
  #freeThread(): Worker | null {
    let chosen: Worker | null = null;
    let fewest = this.#options.jobsPerThreadMax;
    for (const [thread, { length }] of this.#threads) {
      if (length >= fewest) continue;
      chosen = thread;
      fewest = length;
    }
    if (chosen !== null || this.#starting !== null || this.#threads.size >= this.#threadsMax) return chosen;
    let thread: Worker;
    try {
      thread = this.#options.start();
    } catch (error) {
      this.#onStartFailure(error as Error);
      return null;
    }
    thread.unref();
    thread.on("message", (result: Result) => this.#onResult(thread, result));
    thread.on("error", (error: Error) => this.#onError(thread, error));
    thread.on("exit", (code) => {
      // A thread that has failed or was closed has already been removed.
      if (this.#threads.has(thread)) this.#onError(thread, new Error(`it exited with code ${code}`));
    });
    this.#threads.set(thread, []);
    this.#starting = thread;
    this.#planIdleCheck();
    return thread;
  }

  /** For example under Node.js's permission model. The pool keeps the threads that it has. */
  #onStartFailure(error: Error): void {
    const { replacesFailed, onError, fallback } = this.#options;
    if (!replacesFailed) this.#threadsMax = this.#threads.size;
    onError(error, this.#threadsMax);
    if (this.#threads.size === 0) for (const { job, done } of this.#waiting.splice(0)) fallback(job, done);
  }

  #planIdleCheck(): void {
    const { idleMsMax } = this.#options;
    if (idleMsMax === undefined || this.#threads.size === 0) return;
    this.#idleCheck ??= setTimeout(() => this.#endIdleThreads(), idleMsMax).unref();
  }

  #endIdleThreads(): void {
    this.#idleCheck = undefined;
    for (const thread of this.#unused) if (this.#threads.delete(thread)) void thread.terminate();
    this.#unused = new Set([...this.#threads].flatMap(([thread, tasks]) => (tasks.length === 0 ? [thread] : [])));
    this.#planIdleCheck();
  }

  #onResult(thread: Worker, result: Result): void {
    if (thread === this.#starting) this.#starting = null;
    const task = this.#threads.get(thread)?.shift();
    // Give the thread its next job first, so that it works while the callback runs.
    this.#dispatch();
    task?.done(result);
  }

  #onError(thread: Worker, error: Error): void {
    const { replacesFailed, onError, fallback } = this.#options;
    if (thread === this.#starting) this.#starting = null;
    const tasks = this.#threads.get(thread) ?? [];
    if (this.#threads.delete(thread) && !replacesFailed) this.#threadsMax--;
    onError(error, this.#threadsMax);
    if (this.#threadsMax === 0) tasks.push(...this.#waiting.splice(0));
    for (const { job, done } of tasks) fallback(job, done);
    this.#dispatch();
  }
}
