/**
 * Limits the transfers in one direction to what the link carries. Another one starts only while each would still get
 * about 175 kB/s of the measured rate. On a slow link, few run at a time, and leave room for other requests.
 */
import type { Abort, OnProgress } from "../ports.ts";

/** What a large transfer counts for. A smaller one counts for its size, and does not wait behind large ones. */
export const SLOT_BYTES = 256 * 1024;
/** The budget is the number of bytes that the link carries within this time. */
export const BUDGET_MS = 1500;

/** Starts a transfer, which calls `done` asynchronously. */
export type Start<Result> = (done: (result: Result) => void, onProgress: OnProgress) => Abort;

interface Lane {
  /** What the running transfers count for. */
  loadBytes: number;
  readonly waiting: Set<{ readonly start: () => void; readonly onProgress: OnProgress }>;
}

export class TransferQueue {
  readonly #budgetBytes: () => number;
  readonly #small: Lane = { loadBytes: 0, waiting: new Set() };
  readonly #large: Lane = { loadBytes: 0, waiting: new Set() };

  /** @param budgetBytes Returns the load below which another transfer starts. It is positive. */
  constructor(budgetBytes: () => number) {
    this.#budgetBytes = budgetBytes;
  }

  /** While a transfer waits, `onProgress` reports the progress of those before it. */
  add<Result>(sizeBytes: number, start: Start<Result>, done: (result: Result) => void, onProgress: OnProgress): Abort {
    const lane = sizeBytes < SLOT_BYTES ? this.#small : this.#large;
    const loadBytes = Math.min(sizeBytes, SLOT_BYTES);
    let abort: Abort | null = null;
    const onTransferred = (bytes: number) => {
      onProgress(bytes);
      for (const waiter of lane.waiting) waiter.onProgress(bytes);
      this.#startFitting();
    };
    const end = () => {
      abort = null;
      lane.loadBytes -= loadBytes;
      this.#startFitting();
    };
    const onDone = (result: Result) => {
      end();
      done(result);
    };
    const transfer = {
      onProgress,
      start: () => {
        abort = start(onDone, onTransferred);
        lane.loadBytes += loadBytes;
      },
    };
    lane.waiting.add(transfer);
    this.#startFitting();
    return () => {
      lane.waiting.delete(transfer);
      if (abort === null) return;
      abort();
      end();
    };
  }

  get hasWaiters(): boolean {
    return this.#small.waiting.size + this.#large.waiting.size > 0;
  }

  /** Reports progress to the transfers that have not started, so that they do not time out. */
  reportToWaiters(bytes: number): void {
    for (const { onProgress } of [...this.#small.waiting, ...this.#large.waiting]) onProgress(bytes);
  }

  /** Drops the transfers that have not started. They never complete. */
  clear(): void {
    for (const { waiting } of [this.#small, this.#large]) waiting.clear();
  }

  #startFitting(): void {
    const budgetBytes = this.#budgetBytes();
    for (const lane of [this.#small, this.#large]) {
      for (const transfer of lane.waiting) {
        if (lane.loadBytes >= budgetBytes) break;
        lane.waiting.delete(transfer);
        transfer.start();
      }
    }
  }
}
