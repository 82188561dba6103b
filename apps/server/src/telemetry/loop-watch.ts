import type { Clock, Timers } from "@chronik/broker";

/** @param lateMs How late the timer fired. */
export type LoopListener = (lateMs: number, nowMs: number) => void;

/** Samples the event loop delay with one timer that all of a node's listeners share. */
export class LoopWatch {
  readonly #clock: Clock;
  readonly #timers: Timers;
  /** Maps each listener to its sampling interval. */
  readonly #listeners = new Map<LoopListener, number>();
  #timer: { cancel(): void } | undefined;

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#timers = timers;
  }

  /**
   * @param everyMs The maximum interval. Another listener may cause more frequent calls.
   * @returns A function that unsubscribes.
   */
  subscribe(listener: LoopListener, everyMs: number): () => void {
    this.#listeners.set(listener, everyMs);
    this.#timer ??= this.#next();
    return () => {
      this.#listeners.delete(listener);
      if (this.#listeners.size > 0) return;
      this.#timer?.cancel();
      this.#timer = undefined;
    };
  }

  #next(): { cancel(): void } {
    const everyMs = Math.min(...this.#listeners.values());
    const dueMs = this.#clock.monotonicMs() + everyMs;
    return this.#timers.set(everyMs, () => {
      const nowMs = this.#clock.monotonicMs();
      this.#timer = this.#next();
      for (const listener of this.#listeners.keys()) listener(Math.max(0, nowMs - dueMs), nowMs);
    });
  }
}
