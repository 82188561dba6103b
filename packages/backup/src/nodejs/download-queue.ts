/**
 * Adapts the number of concurrent downloads to the rate that was recently achieved. If the link has capacity to spare,
 * each download gets more than its share of the budget, so their number grows with every round trip until the link is
 * full, however distant the store is.
 */
import type { Abort, OnProgress } from "../ports.ts";
import { BUDGET_MS, SLOT_BYTES, type Start, TransferQueue } from "./transfer-queue.ts";

/** The budget without a recent rate: four large downloads. */
const BUDGET_BYTES_MIN = 4 * SLOT_BYTES;

export class DownloadQueue {
  readonly #nowMs: () => number;
  readonly #queue = new TransferQueue(() => Math.max(BUDGET_BYTES_MIN, this.#count(0)));
  /** The received bytes, which decay exponentially, and the time of that value. */
  #recent = { bytes: 0, atMs: 0 };

  constructor(nowMs: () => number = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  /** A download that waits times out only if those before it do. */
  add<Result>(sizeBytes: number, start: Start<Result>, done: (result: Result) => void, onProgress: OnProgress): Abort {
    const startCounted: Start<Result> = (onDone, onTransferred) => {
      let reportedBytes = 0;
      const onReceived = (bytes: number) => {
        reportedBytes += bytes;
        this.#count(bytes);
        onTransferred(bytes);
      };
      return start((result) => {
        if (result instanceof Uint8Array && result.length > reportedBytes) onReceived(result.length - reportedBytes);
        onDone(result);
      }, onReceived);
    };
    return this.#queue.add(sizeBytes, startCounted, done, onProgress);
  }

  /** See {@link TransferQueue.clear}. */
  clear(): void {
    this.#queue.clear();
  }

  /** Adds to the recently received bytes, and returns them. */
  #count(receivedBytes: number): number {
    const atMs = this.#nowMs();
    const bytes = this.#recent.bytes * Math.exp((this.#recent.atMs - atMs) / BUDGET_MS) + receivedBytes;
    this.#recent = { bytes, atMs };
    return bytes;
  }
}
