/**
 * Adapts the number of concurrent uploads to the link.
 *
 * Socket buffers and proxies accept megabytes at once, and show no progress while they pass them on. The timeout of an
 * upload allows for that only if it gets 50 kB/s (`bucket.ts`), which many uploads on a slow link do not. For the same
 * reason, progress says nothing about the link, so the rate is taken from the last large upload that was acknowledged.
 */
import type { TimerHandle, Timers } from "@chronik/wal";
import { nodeTimers } from "@chronik/wal/node";
import type { Abort, OnProgress } from "../ports.ts";
import { BUDGET_MS, SLOT_BYTES, type Start, TransferQueue } from "./transfer-queue.ts";

const KEEP_WAITING_INTERVAL_MS = 1000;

export class UploadQueue {
  readonly #timers: Timers;
  readonly #nowMs: () => number;
  readonly #queue = new TransferQueue(() => Math.max(SLOT_BYTES, this.#bytesPerMs * BUDGET_MS));
  /** Zero at first and after a failure, so that one large upload runs at a time. */
  #bytesPerMs = 0;
  /** The number of running large uploads, and the time for which each would have had the link to itself so far. */
  #link = { count: 0, shareMs: 0, atMs: 0 };
  #timer: TimerHandle | null = null;

  constructor(timers: Timers = nodeTimers, nowMs: () => number = () => performance.now()) {
    this.#timers = timers;
    this.#nowMs = nowMs;
  }

  /** An upload does not time out while it waits. Those before it may show no progress, but have their own timeouts. */
  add(
    sizeBytes: number,
    start: Start<Error | null>,
    done: (error: Error | null) => void,
    onProgress: OnProgress,
  ): Abort {
    const abort = this.#queue.add(
      sizeBytes,
      sizeBytes < SLOT_BYTES ? start : this.#measured(sizeBytes, start),
      done,
      onProgress,
    );
    this.#keepWaiting();
    return abort;
  }

  /** See {@link TransferQueue.clear}. */
  clear(): void {
    this.#queue.clear();
    this.#timer?.cancel();
    this.#timer = null;
  }

  #measured(sizeBytes: number, start: Start<Error | null>): Start<Error | null> {
    return (done, onProgress) => {
      const end = (isStored: boolean) => {
        const shareMs = this.#changeCount(-1) - fromMs;
        this.#bytesPerMs = isStored ? sizeBytes / Math.max(1, shareMs) : 0;
      };
      const abort = start((error) => {
        end(error === null);
        done(error);
      }, onProgress);
      const fromMs = this.#changeCount(1);
      return () => {
        abort();
        end(false);
      };
    };
  }

  /** Returns the current `shareMs`. */
  #changeCount(change: number): number {
    const { count, shareMs, atMs } = this.#link;
    const nowMs = this.#nowMs();
    this.#link = { count: count + change, shareMs: shareMs + (nowMs - atMs) / Math.max(1, count), atMs: nowMs };
    return this.#link.shareMs;
  }

  #keepWaiting(): void {
    if (this.#timer !== null || !this.#queue.hasWaiters) return;
    this.#timer = this.#timers.set(KEEP_WAITING_INTERVAL_MS, () => {
      this.#timer = null;
      this.#queue.reportToWaiters(SLOT_BYTES);
      this.#keepWaiting();
    });
  }
}
