/** The broker's ports that move CPU-heavy work on record batches off the event loop. */
import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type {
  BatchJob,
  BatchJobResult,
  BatchJobRunner,
  BatchRecompressor,
  Logger,
  RecordsReader,
} from "@chronik/broker";
import { WorkerPool } from "@chronik/common";
import type { RecordsReport } from "@chronik/kafka-protocol";
import { checkRecords, type RecompressionJob, type RecordsJob, recompress } from "./jobs.ts";

/** More threads would take CPU from disk and network I/O. */
const RECORDS_THREADS_MAX = 4;

export interface ThreadsOptions {
  readonly logger: Logger;
  /** Default: the built worker next to this file. */
  readonly start?: () => Worker;
}

type Closable<Port> = Port & { close(): Promise<void> };

/** Validates the records of compressed batches. Falls back to the event loop if the threads fail. */
export function recordsThreads({ logger, start }: ThreadsOptions): Closable<RecordsReader> {
  const pool = new WorkerPool<RecordsJob, RecordsReport>({
    start: start ?? (() => new Worker(new URL("./records-worker.js", import.meta.url))),
    threadsMax: Math.min(RECORDS_THREADS_MAX, Math.max(1, availableParallelism() - 1)),
    jobsPerThreadMax: 1,
    replacesFailed: false,
    onError: ({ message: error }, threadsLeft) => {
      const message = "a decompression thread failed; the other threads or the main thread take over";
      logger.warn(message, { error, threadsLeft });
    },
    fallback: (job, done) => done(checkRecords(job)),
  });
  return { read: (batch, header, rules, done) => pool.run({ batch, header, rules }, done), close: () => pool.close() };
}

/** Recompresses batches in arrival order. Falls back to the event loop if the thread fails. */
export function recompressionThread({ logger, start }: ThreadsOptions): Closable<BatchRecompressor> {
  const pool = new WorkerPool<RecompressionJob, Uint8Array | null>({
    start: start ?? (() => new Worker(new URL("./recompression-worker.js", import.meta.url))),
    threadsMax: 1,
    jobsPerThreadMax: Number.POSITIVE_INFINITY,
    replacesFailed: false,
    onError: ({ message: error }) => {
      logger.warn("the recompression thread failed; the main thread recompresses batches instead", { error });
    },
    fallback: (job, done) => {
      recompress(job).then(done, ({ message: error }: Error) => {
        logger.error("cannot recompress a batch; it is stored as the producer sent it", { ...job.to, error });
        done(null);
      });
    },
  });
  return { recompress: (batch, to, done) => pool.run({ batch, to }, done), close: () => pool.close() };
}

/** Compacts large batches. */
export function compactionThread({ logger, start }: ThreadsOptions): Closable<BatchJobRunner> {
  return new WorkerPool<BatchJob, BatchJobResult>({
    start: start ?? (() => new Worker(new URL("./compaction-worker.js", import.meta.url))),
    threadsMax: 1,
    jobsPerThreadMax: 1,
    replacesFailed: true,
    onError: ({ message: error }) =>
      logger.warn("the compaction thread failed; the batch was not compacted", { error }),
    // The batch itself may have exhausted the thread's memory, so it is left uncompacted.
    fallback: (_job, done) => done({ keyCount: 0, readable: false, cleaned: "same" }),
  });
}
