import { Worker } from "node:worker_threads";
import type { BatchRecompressor, CompressionTarget, Logger } from "@chronik/broker";
import { type RecompressionJob, recompress } from "./recompress.ts";

interface Task extends RecompressionJob {
  readonly done: (batch: Uint8Array | null) => void;
}

export interface RecompressionThreadOptions {
  readonly logger: Logger;
  /** Default: the built worker next to this file. */
  readonly start?: () => Worker;
}

/**
 * Recompresses batches in arrival order on a worker thread that is started on demand. Falls back to the event loop if
 * the thread cannot start or fails.
 */
export class RecompressionThread implements BatchRecompressor {
  readonly #logger: Logger;
  readonly #start: () => Worker;
  /** Null after the thread has failed. */
  #thread: Worker | null | undefined;
  /** Tasks in flight. The thread completes them in order. */
  #tasks: Task[] = [];

  constructor({ logger, start }: RecompressionThreadOptions) {
    this.#logger = logger;
    this.#start = start ?? (() => new Worker(new URL("./recompression-worker.js", import.meta.url)));
  }

  recompress(batch: Uint8Array, to: CompressionTarget, done: Task["done"]): void {
    const task = { batch, to, done };
    if (this.#thread === undefined) this.#thread = this.#spawn();
    if (this.#thread === null) return this.#runInline(task);
    this.#tasks.push(task);
    // Transfer a copy, because the request's buffer holds more than the batch.
    const own = new Uint8Array(batch);
    this.#thread.postMessage({ batch: own, to } satisfies RecompressionJob, [own.buffer]);
  }

  /** Terminates the thread. Tasks in flight never complete. */
  async close(): Promise<void> {
    this.#tasks = [];
    await this.#thread?.terminate();
    this.#thread = undefined;
  }

  #spawn(): Worker {
    const thread = this.#start();
    // An idle thread must not keep the process alive.
    thread.unref();
    thread.on("message", (batch: Uint8Array | null) => this.#tasks.shift()?.done(batch));
    thread.on("error", (error) => this.#onThreadError(error));
    return thread;
  }

  #onThreadError(error: Error): void {
    this.#thread = null;
    const message = "the recompression thread failed; the main thread recompresses batches instead";
    this.#logger.warn(message, { error: error.message });
    for (const task of this.#tasks.splice(0)) this.#runInline(task);
  }

  #runInline(task: Task): void {
    recompress(task).then(task.done, (error: Error) => {
      this.#logger.error("cannot recompress a batch; it is stored as the producer sent it", {
        ...task.to,
        error: error.message,
      });
      task.done(null);
    });
  }
}
