/** The broker's ports that move large validations, recompression and compaction off the event loop. */
import { Worker } from "node:worker_threads";
import type {
  BatchJob,
  BatchJobResult,
  BatchJobRunner,
  BatchRecompressor,
  Logger,
  RecordsReader,
} from "@chronik/broker";
import { JobThread, withCopiedBatch } from "@chronik/common";
import type { RecordsReport } from "@chronik/kafka-protocol";
import { immediately, type JobGate } from "./job-gate.ts";
import { checkRecords, type RecompressionJob, type RecordsJob, recompress } from "./jobs.ts";

export interface ThreadsOptions {
  readonly logger: Logger;
  /** Default: the built worker next to this file. */
  readonly start?: () => Worker;
  /** Default: jobs start immediately. */
  readonly gate?: JobGate;
}

export type Closable<Port> = Port & { close(): Promise<void> };

/**
 * Maximum decompressed size on the first thread: four times the largest batch that clients send by default. A larger
 * batch can take a second, so it goes to the second thread.
 */
const ORDINARY_RECORDS_BYTES_MAX = 4_000_000;
/** Keeps the thread busy while the event loop is, and bounds the copies of the batches. */
const ORDINARY_JOBS_MAX = 8;
const IDLE_MS_MAX = 30_000;

/**
 * Validates the compressed batches that neither a network thread nor the event loop has. Those that prove to be huge
 * are validated again on a thread of their own. Falls back to the event loop if a thread fails.
 */
export function recordsThreads(
  { logger, start, gate = immediately }: ThreadsOptions,
  decompressedBytesMax: number,
): Closable<RecordsReader> {
  const thread = (jobsMax: number) =>
    new JobThread<RecordsJob, RecordsReport>({
      start: start ?? (() => new Worker(new URL("./records-worker.js", import.meta.url))),
      jobsMax,
      idleMsMax: IDLE_MS_MAX,
      replacesFailed: false,
      encode: withCopiedBatch,
      onError: ({ message: error }) => {
        logger.warn("a decompression thread failed; the main thread validates batches instead", { error });
      },
      fallback: (job, done) => done(checkRecords(job)),
    });
  const ordinary = thread(ORDINARY_JOBS_MAX);
  const huge = thread(1);
  return {
    read(batch, header, rules, done) {
      const job = { batch, header, rules, bytesMax: ORDINARY_RECORDS_BYTES_MAX };
      ordinary.run(job, (report) => {
        if (report.ok || report.kind !== "tooLarge") done(report);
        else gate((finish) => huge.run({ ...job, bytesMax: decompressedBytesMax }, finish), done);
      });
    },
    async close() {
      await Promise.all([ordinary.close(), huge.close()]);
    },
  };
}

/** Recompresses batches in arrival order. Falls back to the event loop if the thread fails. */
export function recompressionThread({
  logger,
  start,
  gate = immediately,
}: ThreadsOptions): Closable<BatchRecompressor> {
  const thread = new JobThread<RecompressionJob, Uint8Array | null>({
    start: start ?? (() => new Worker(new URL("./recompression-worker.js", import.meta.url))),
    jobsMax: Number.POSITIVE_INFINITY,
    replacesFailed: false,
    encode: withCopiedBatch,
    onError: ({ message: error }) => {
      logger.warn("the recompression thread failed; the main thread recompresses batches instead", { error });
    },
    fallback: (job, done) => {
      Promise.try(recompress, job).then(done, ({ message: error }: Error) => {
        logger.error("cannot recompress a batch; it is stored as the producer sent it", { ...job.to, error });
        done(null);
      });
    },
  });
  return {
    recompress: (batch, to, done) => gate((finish) => thread.run({ batch, to }, finish), done),
    close: () => thread.close(),
  };
}

/** Compacts large batches. */
export function compactionThread({ logger, start, gate = immediately }: ThreadsOptions): Closable<BatchJobRunner> {
  const thread = new JobThread<BatchJob, BatchJobResult>({
    start: start ?? (() => new Worker(new URL("./compaction-worker.js", import.meta.url))),
    jobsMax: 1,
    replacesFailed: true,
    encode: withCopiedBatch,
    onError: ({ message: error }) =>
      logger.warn("the compaction thread failed; the batch was not compacted", { error }),
    // The batch itself may have exhausted the thread's memory, so it is left uncompacted.
    fallback: (_job, done) => done({ keyCount: 0, readable: false, cleaned: "same" }),
  });
  return { run: (job, done) => gate((finish) => thread.run(job, finish), done), close: () => thread.close() };
}
