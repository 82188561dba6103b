import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { Logger, RecordsReader } from "@chronik/broker";
import { nodeDecompression } from "@chronik/common/compression";
import {
  type BatchHeader,
  checkBatchRecords,
  DECOMPRESSED_BYTES_MAX,
  type RecordRules,
  type RecordsReport,
} from "@chronik/kafka-protocol";

/** A job for a worker thread. */
export interface RecordsJob {
  readonly batch: Uint8Array;
  readonly header: BatchHeader;
  readonly rules: RecordRules;
}

interface Task extends RecordsJob {
  readonly done: (report: RecordsReport) => void;
}

/** More threads would take CPU from disk and network I/O. */
const THREADS_MAX = 4;

export interface RecordsThreadsOptions {
  readonly logger: Logger;
  /** Default: the built worker next to this file. */
  readonly start?: () => Worker;
}

/**
 * Validates the records of compressed batches on a pool of on-demand worker threads, one batch per thread at a time.
 * Falls back to the event loop if a thread cannot start or fails.
 */
export class RecordsThreads implements RecordsReader {
  readonly #logger: Logger;
  readonly #start: () => Worker;
  #threadsMax = Math.min(THREADS_MAX, Math.max(1, availableParallelism() - 1));
  #idle: readonly Worker[] = [];
  readonly #busy = new Map<Worker, Task>();
  readonly #waiting: Task[] = [];

  constructor({ logger, start }: RecordsThreadsOptions) {
    this.#logger = logger;
    this.#start = start ?? (() => new Worker(new URL("./records-worker.js", import.meta.url)));
  }

  read(batch: Uint8Array, header: BatchHeader, rules: RecordRules, done: (report: RecordsReport) => void): void {
    const task = { batch, header, rules, done };
    if (this.#threadsMax === 0) return readInline(task);
    this.#waiting.push(task);
    this.#dispatch();
  }

  /** Terminates the threads. Tasks in flight never complete. */
  async close(): Promise<void> {
    const threads = [...this.#idle, ...this.#busy.keys()];
    this.#idle = [];
    this.#busy.clear();
    await Promise.all(threads.map((thread) => thread.terminate()));
  }

  #dispatch(): void {
    while (this.#waiting.length > 0) {
      const thread = this.#idle[0] ?? this.#spawn();
      if (thread === null) return;
      this.#idle = this.#idle.slice(1);
      const task = this.#waiting.shift()!;
      this.#busy.set(thread, task);
      // Transfer a copy, because the request's buffer holds more than the batch.
      const batch = new Uint8Array(task.batch);
      const job: RecordsJob = { batch, header: task.header, rules: task.rules };
      thread.postMessage(job, [batch.buffer]);
    }
  }

  #spawn(): Worker | null {
    if (this.#busy.size >= this.#threadsMax) return null;
    const thread = this.#start();
    // An idle thread must not keep the process alive.
    thread.unref();
    thread.on("message", (report: RecordsReport) => this.#onReport(thread, report));
    thread.on("error", (error) => this.#onThreadError(thread, error));
    return thread;
  }

  #onReport(thread: Worker, report: RecordsReport): void {
    const task = this.#busy.get(thread);
    this.#busy.delete(thread);
    this.#idle = [...this.#idle, thread];
    this.#dispatch();
    task?.done(report);
  }

  /** A replacement might fail for the same reason, so the pool shrinks by one. */
  #onThreadError(thread: Worker, error: Error): void {
    const task = this.#busy.get(thread);
    this.#busy.delete(thread);
    this.#idle = this.#idle.filter((other) => other !== thread);
    this.#threadsMax--;
    const message = "a decompression thread failed; the other threads or the main thread take over";
    this.#logger.warn(message, { error: error.message, threadsLeft: this.#threadsMax });
    if (task !== undefined) readInline(task);
    if (this.#threadsMax === 0) for (const waiting of this.#waiting.splice(0)) readInline(waiting);
    else this.#dispatch();
  }
}

function readInline({ batch, header, rules, done }: Task): void {
  done(checkBatchRecords(batch, header, rules, { with: nodeDecompression, bytesMax: DECOMPRESSED_BYTES_MAX }));
}
