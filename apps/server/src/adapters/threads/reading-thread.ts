import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { DescriptorLoan, VerifiedRead, VerifyingReader } from "@chronik/wal";
import type { ThreadsOptions } from "./threads.ts";

/** Below this size, the two messages cost the main thread about as much as the read. */
const READ_BYTES_MIN = 256 * 1024;
/** The main thread does further reads itself. This also bounds the data that is read but not yet sent. */
const READS_MAX = 4;

export interface ReadJob {
  readonly descriptor: number;
  readonly position: number;
  readonly sizeBytes: number;
}

export type ReadResult = VerifiedRead | null;

/**
 * Reads and verifies large ranges of the page cache. The first request starts the thread. Requests are declined until
 * it is ready, and after it has failed.
 */
export function readingThread({ logger, start }: ThreadsOptions): VerifyingReader & { close(): Promise<void> } {
  /** In the order of the responses. */
  const reads: { readonly loan: DescriptorLoan; readonly done: (result: ReadResult) => void }[] = [];
  let thread: Worker | null = null;
  let state: "unused" | "starting" | "ready" | "ended" = availableParallelism() > 1 || start ? "unused" : "ended";

  function complete(result: ReadResult): void {
    const read = reads.shift();
    read?.loan.end();
    read?.done(result);
  }

  function fail({ message: error }: Error): void {
    if (state === "ended") return;
    state = "ended";
    logger.warn("the reading thread failed; the main thread reads instead", { error });
    while (reads.length > 0) complete(null);
  }

  function startThread(): void {
    state = "starting";
    try {
      thread = start?.() ?? new Worker(new URL("./reading-worker.js", import.meta.url));
    } catch (error) {
      return fail(error as Error);
    }
    thread.on("error", fail).on("message", (message: ReadResult | "ready") => {
      if (state === "ended") return;
      if (message === "ready") state = "ready";
      else complete(message);
    });
    thread.on("exit", (code) => fail(new Error(`it exited with code ${code}`))).unref();
  }

  return {
    bytesMin: READ_BYTES_MIN,
    read(file, position, sizeBytes, done) {
      if (state === "unused" && file.lend !== undefined) startThread();
      const loan = state === "ready" && reads.length < READS_MAX ? file.lend?.(position, sizeBytes) : null;
      if (!loan) return false;
      reads.push({ loan, done });
      thread!.postMessage({ descriptor: loan.descriptor, position, sizeBytes } satisfies ReadJob);
      return true;
    },
    /** Reads in flight never complete. */
    async close() {
      state = "ended";
      await thread?.terminate();
      for (const { loan } of reads.splice(0)) loan.end();
    },
  };
}
