import type { Timers } from "../../ports.ts";

/** Delay before a failed read is repeated, which is one Raft tick. */
const RETRY_MS = 50;

/** Calls back asynchronously: with true once this node has applied every change that was committed before the call. */
export type SyncMetadata = (done: (isCurrent: boolean) => void) => void;

/**
 * Lets a fetch wait until this node knows of every leader change that preceded the fetch. A deposed leader would
 * otherwise deliver records whose acknowledgement its successor has already confirmed.
 *
 * One Raft read is in flight at a time, and the next serves all callers that arrived in the meantime.
 */
export class MetadataBarrier {
  readonly #sync: SyncMetadata;
  readonly #timers: Pick<Timers, "set">;
  /** The waiters in order of arrival, each with the number of the first read that starts after its arrival. */
  readonly #waiters = new Map<() => void, number>();
  #startedCount = 0;
  #isBusy = false;

  constructor(sync: SyncMetadata, timers: Pick<Timers, "set">) {
    this.#sync = sync;
    this.#timers = timers;
  }

  /**
   * Calls the waiter asynchronously, unless it is canceled first; never while this node cannot reach a quorum. A waiter
   * that is already waiting keeps its position.
   */
  wait(waiter: () => void): void {
    if (!this.#waiters.has(waiter)) this.#waiters.set(waiter, this.#startedCount + 1);
    if (!this.#isBusy) this.#read();
  }

  cancel(waiter: () => void): void {
    this.#waiters.delete(waiter);
  }

  #read(): void {
    this.#isBusy = this.#waiters.size > 0;
    if (!this.#isBusy) return;
    const number = ++this.#startedCount;
    this.#sync((isCurrent) => {
      if (!isCurrent) return void this.#timers.set(RETRY_MS, () => this.#read());
      for (const [waiter, needed] of this.#waiters) {
        if (needed > number) break;
        this.#waiters.delete(waiter);
        waiter();
      }
      this.#read();
    });
  }
}
