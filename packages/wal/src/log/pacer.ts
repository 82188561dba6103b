import type { Defer } from "../ports.ts";
import { Fifo } from "./fifo.ts";

/**
 * Runs queued work in order, a few items per event loop turn. Creating or removing a log directory takes about 0.2 ms,
 * so a topic with 1,000 partitions would otherwise block the loop for 200 ms.
 */
export class Pacer {
  readonly #defer: Defer;
  readonly #perTurn: number;
  readonly #waiting = new Fifo<() => void>();
  #planned = false;

  constructor(defer: Defer, perTurn = 8) {
    this.#defer = defer;
    this.#perTurn = perTurn;
  }

  /** Queues `work`, which never runs synchronously and must not throw. */
  run(work: () => void): void {
    this.#waiting.push(work);
    this.#plan();
  }

  /** Drops queued work. */
  close(): void {
    while (this.#waiting.shift()) {}
  }

  #plan(): void {
    if (this.#planned || this.#waiting.length === 0) return;
    this.#planned = true;
    this.#defer(() => {
      this.#planned = false;
      for (let count = 0; count < this.#perTurn; count++) this.#waiting.shift()?.();
      this.#plan();
    });
  }
}
