import type { TimerHandle } from "@chronik/wal";
import type { Timers } from "../../ports.ts";

/** A longer wait could make the client time out, and would block the requests queued after this one. */
const WAIT_MS_MAX = 200;

/**
 * Holds requests until the previous transaction completes. Markers take a few milliseconds, whereas a client's retry
 * takes about a hundred.
 */
export class AwaitedEnds {
  readonly #timers: Timers;
  /** By transactional id. */
  readonly #waiting = new Map<string, { readonly timer: TimerHandle; readonly resume: () => void }[]>();

  constructor(timers: Timers) {
    this.#timers = timers;
  }

  /** Calls back once: when the transaction completes, the wait times out, or the shard closes. */
  wait(transactionalId: string, resume: () => void): void {
    const timer = this.#timers.set(WAIT_MS_MAX, () => this.release(transactionalId));
    this.#waiting.getOrInsert(transactionalId, []).push({ timer, resume });
  }

  /** Releases the waiters of a completed transaction. */
  ended(transactionalId: string): void {
    // Deferred, because the caller is still updating the state.
    if (this.#waiting.has(transactionalId)) this.#timers.defer(() => this.release(transactionalId));
  }

  close(): void {
    for (const transactionalId of [...this.#waiting.keys()]) this.release(transactionalId);
  }

  /** Calls the waiters immediately. */
  release(transactionalId: string): void {
    const waiting = this.#waiting.get(transactionalId) ?? [];
    this.#waiting.delete(transactionalId);
    for (const { timer, resume } of waiting) {
      timer.cancel();
      resume();
    }
  }
}
