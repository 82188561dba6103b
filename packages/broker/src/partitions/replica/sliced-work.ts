import type { Timers } from "../../ports.ts";

/** Runs queued work in order, a limited amount per event loop turn. */
export class SlicedWork {
  readonly #timers: Pick<Timers, "defer">;
  readonly #perTurn: number;
  #waiting: (() => void)[] = [];
  #next = 0;
  #busy = false;

  constructor(timers: Pick<Timers, "defer">, perTurn: number) {
    this.#timers = timers;
    this.#perTurn = perTurn;
  }

  /** Queues work. Call {@link run} afterward. */
  add(work: () => void): void {
    this.#waiting.push(work);
  }

  /** Runs the first slice synchronously, unless earlier work is still in progress. */
  run(): void {
    if (!this.#busy) this.#runSome();
  }

  /** Drops queued work. */
  clear(): void {
    this.#waiting = [];
    this.#next = 0;
  }

  #runSome(): void {
    this.#busy = true;
    for (let count = 0; count < this.#perTurn && this.#next < this.#waiting.length; count++) {
      this.#waiting[this.#next++]!();
    }
    if (this.#next < this.#waiting.length) return this.#timers.defer(() => this.#runSome());
    this.clear();
    this.#busy = false;
  }
}
