import type { Clock, Timers } from "@chronik/broker";

/** A clock whose timer fires only when the test advances it, possibly late. */
export class ManualTimers implements Clock, Timers {
  ms = 5000;
  #due: (() => void) | null = null;
  readonly nowMs = () => 1_000_000 + this.ms;
  readonly monotonicMs = () => this.ms;

  get isSet(): boolean {
    return this.#due !== null;
  }

  set(_delayMs: number, callback: () => void) {
    this.#due = callback;
    return {
      cancel: () => {
        this.#due = null;
      },
    };
  }

  defer(callback: () => void): void {
    callback();
  }

  pass(ms: number): void {
    this.ms += ms;
    const due = this.#due;
    this.#due = null;
    due?.();
  }
}
