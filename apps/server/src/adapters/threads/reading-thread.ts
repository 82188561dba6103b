import { availableParallelism } from "node:os";
import { Worker } from "node:worker_threads";
import type { BufferOwner, DescriptorLoan, VerifiedRead, VerifyingReader } from "@chronik/wal";
import { nodeAllocate } from "@chronik/wal/internal/node";
import type { ThreadsOptions } from "./threads.ts";

/** Below this size, the two messages cost the main thread about as much as the read. */
const READ_BYTES_MIN = 256 * 1024;
/** The main thread does further reads itself. This also bounds the data that is read but not yet sent. */
const READS_MAX = 4;

export interface ReadJob {
  readonly descriptor: number;
  readonly position: number;
  /** The memory to fill, which is transferred there and back. */
  readonly bytes: Uint8Array;
}

export type ReadResult = VerifiedRead | null;

interface PendingRead {
  readonly loan: DescriptorLoan;
  readonly owner: BufferOwner | undefined;
  readonly done: (result: ReadResult) => void;
}

/**
 * Reads and verifies large ranges of the page cache. The first request starts the thread. Requests are declined until
 * it is ready, and after it has failed.
 */
export function readingThread({ logger, start }: ThreadsOptions): VerifyingReader & { close(): Promise<void> } {
  /** In the order of the responses. */
  const reads: PendingRead[] = [];
  let thread: Worker | null = null;
  let state: "unused" | "starting" | "ready" | "ended" = availableParallelism() > 1 || start ? "unused" : "ended";

  function complete(result: ReadResult): void {
    const read = reads.shift();
    read?.loan.end();
    if (result !== null) read?.owner?.adopt(result.bytes);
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
    read(file, position, sizeBytes, done, owner) {
      if (state === "unused" && file.lend !== undefined) startThread();
      const loan = state === "ready" && reads.length < READS_MAX ? file.lend?.(position, sizeBytes) : null;
      if (!loan) return false;
      reads.push({ loan, owner, done });
      const bytes = owner?.allocate(sizeBytes) ?? nodeAllocate(sizeBytes);
      const job: ReadJob = { descriptor: loan.descriptor, position, bytes };
      thread!.postMessage(job, [bytes.buffer as ArrayBuffer]);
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
