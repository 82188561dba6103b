import { Worker } from "node:worker_threads";
import { gzipSync } from "node:zlib";
import type { BatchJob, BatchJobResult, BatchJobRunner, Logger } from "@chronik/broker";
import { nodeDecompression } from "@chronik/common/compression";
import type { Compression } from "@chronik/kafka-protocol";

/** Compaction recompresses the surviving records of a compressed batch with gzip. */
export const compactionCodecs: Compression = { ...nodeDecompression, compress: (_gzip, bytes) => gzipSync(bytes) };

export interface CompactionThreadOptions {
  readonly logger: Logger;
  /** Default: the built worker next to this file. */
  readonly start?: () => Worker;
}

/** Compacts large batches on a worker thread. The thread is started on demand and restarted after a failure. */
export class CompactionThread implements BatchJobRunner {
  readonly #logger: Logger;
  readonly #start: () => Worker;
  #thread: Worker | null = null;
  #done: ((result: BatchJobResult) => void) | null = null;

  constructor({ logger, start }: CompactionThreadOptions) {
    this.#logger = logger;
    this.#start = start ?? (() => new Worker(new URL("./compaction-worker.js", import.meta.url)));
  }

  run(job: BatchJob, done: (result: BatchJobResult) => void): void {
    this.#done = done;
    this.#thread ??= this.#spawn();
    // Transfer a copy, because the batch's buffer may hold other batches.
    const batch = new Uint8Array(job.batch);
    this.#thread.postMessage({ ...job, batch }, [batch.buffer]);
  }

  /** Terminates the thread. The job in progress never completes. */
  async close(): Promise<void> {
    this.#done = null;
    await this.#thread?.terminate();
    this.#thread = null;
  }

  #spawn(): Worker {
    const thread = this.#start();
    // The thread must not keep the process alive. Abandoning its work loses no data.
    thread.unref();
    thread.on("message", (result: BatchJobResult) => this.#complete(result));
    thread.on("error", (error) => this.#onThreadError(error));
    return thread;
  }

  /** The batch itself may have exhausted the thread's memory, so it is left uncompacted. */
  #onThreadError({ message }: Error): void {
    this.#thread = null;
    this.#logger.warn("the compaction thread failed; the batch was not compacted", { error: message });
    this.#complete({ keyCount: 0, readable: false, cleaned: "same" });
  }

  #complete(result: BatchJobResult): void {
    const done = this.#done;
    this.#done = null;
    done?.(result);
  }
}
