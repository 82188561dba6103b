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

export interface JobThreadOptions<Job, Result> {
  /** Starts a thread that responds to each job with one message, in the order of the jobs. */
  readonly start: () => Worker;
  /** Maximum number of jobs sent to the thread at a time. Further jobs wait. */
  readonly jobsMax: number;
  /** The thread ends after one to two such periods without a job. Default: never. */
  readonly idleMsMax?: number;
  /** Called when a job is sent to the thread. */
  readonly encode: (job: Job) => ThreadMessage;
  /** Whether a failed thread is replaced. A new thread might fail the same way. */
  readonly replacesFailed: boolean;
  /** Called when the thread cannot start or fails. */
  readonly onError: (error: Error) => void;
  /** Completes the jobs of a failed thread, and all later jobs unless it is replaced. Runs on the event loop. */
  readonly fallback: (job: Job, done: (result: Result) => void) => void;
}

interface Task<Job, Result> {
  readonly job: Job;
  readonly done: (result: Result) => void;
}

/**
 * Runs jobs in order on one worker thread, which is started on demand.
 *
 * A job is copied only when the thread has a slot for it, so waiting jobs take no extra memory. `piscina` needs the
 * copy when the job is submitted, and cannot be bundled.
 */
export class JobThread<Job, Result> {
  readonly #options: JobThreadOptions<Job, Result>;
  #worker: Worker | null = null;
  /** Oldest first. */
  readonly #inFlight: Task<Job, Result>[] = [];
  readonly #waiting: Task<Job, Result>[] = [];
  /** Set once the thread has failed and is not replaced. */
  #hasFailed = false;
  #idleCheck: NodeJS.Timeout | undefined;
  /** Whether the thread has had no job since the last check. */
  #isUnused = false;

  constructor(options: JobThreadOptions<Job, Result>) {
    this.#options = options;
  }

  run(job: Job, done: (result: Result) => void): void {
    if (this.#hasFailed) return this.#options.fallback(job, done);
    this.#waiting.push({ job, done });
    this.#dispatch();
  }

  /** Terminates the thread. Jobs that are in flight or waiting never complete. */
  async close(): Promise<void> {
    this.#inFlight.length = 0;
    this.#waiting.length = 0;
    await this.#release()?.terminate();
  }

  #dispatch(): void {
    while (this.#waiting.length > 0 && this.#inFlight.length < this.#options.jobsMax) {
      try {
        this.#worker ??= this.#start();
      } catch (error) {
        // For example under Node.js's permission model.
        return this.#fail(error as Error, this.#waiting.splice(0));
      }
      const task = this.#waiting.shift()!;
      this.#inFlight.push(task);
      this.#isUnused = false;
      const { message, transferred } = this.#options.encode(task.job);
      this.#worker.postMessage(message, [transferred.buffer as ArrayBuffer]);
    }
  }

  #start(): Worker {
    const { start, idleMsMax } = this.#options;
    const worker = start();
    // A thread that has failed, was idle or was closed may still emit events.
    const onFailure = (error: Error): void => {
      if (worker === this.#worker) this.#fail(error, this.#inFlight.splice(0));
    };
    worker.unref();
    worker.on("message", (result: Result) => {
      if (worker === this.#worker) this.#complete(result);
    });
    worker.on("error", onFailure);
    worker.on("exit", (code) => onFailure(new Error(`it exited with code ${code}`)));
    if (idleMsMax !== undefined) this.#idleCheck = setInterval(() => this.#endIfIdle(), idleMsMax).unref();
    return worker;
  }

  /** Stops using the thread, and returns it. */
  #release(): Worker | null {
    const worker = this.#worker;
    this.#worker = null;
    clearInterval(this.#idleCheck);
    return worker;
  }

  #endIfIdle(): void {
    if (this.#isUnused) void this.#release()?.terminate();
    this.#isUnused = this.#inFlight.length === 0;
  }

  #complete(result: Result): void {
    const task = this.#inFlight.shift();
    // Give the thread its next job first, so that it works while the callback runs.
    this.#dispatch();
    task?.done(result);
  }

  #fail(error: Error, tasks: readonly Task<Job, Result>[]): void {
    const { replacesFailed, onError, fallback } = this.#options;
    this.#release();
    this.#hasFailed = !replacesFailed;
    onError(error);
    for (const { job, done } of replacesFailed ? tasks : tasks.concat(this.#waiting.splice(0))) fallback(job, done);
    this.#dispatch();
  }
}
