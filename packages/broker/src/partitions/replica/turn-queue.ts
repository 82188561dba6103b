import type { Timers } from "../../ports.ts";

interface Waiting {
  readonly cost: number;
  readonly work: () => void;
}

/**
 * Spreads bursts of work over event loop turns, in arrival order. Light load costs nothing: a budget reset is scheduled
 * only after enough cost has accumulated.
 */
export class TurnQueue {
  readonly #timers: Pick<Timers, "defer">;
  readonly #costPerTurn: number;
  #waiting: Waiting[] = [];
  #spent = 0;
  #planned = false;

  /** @param costPerTurn The budget, in any unit. Work that costs more gets its own turn. */
  constructor(timers: Pick<Timers, "defer">, costPerTurn: number) {
    this.#timers = timers;
    this.#costPerTurn = costPerTurn;
  }

  /** Charges the cost if the work may run now. Otherwise returns false, and the caller must use {@link add}. */
  admits(cost: number): boolean {
    if (this.#waiting.length > 0 || (this.#spent > 0 && this.#spent + cost > this.#costPerTurn)) return false;
    this.#spent += cost;
    if (this.#spent * 4 > this.#costPerTurn) this.#plan();
    return true;
  }

  /** Queues the work for a later event loop turn. */
  add(cost: number, work: () => void): void {
    this.#waiting.push({ cost, work });
    this.#plan();
  }

  #plan(): void {
    if (this.#planned) return;
    this.#planned = true;
    this.#timers.defer(() => this.#run());
  }

  #run(): void {
    this.#planned = false;
    const waiting = this.#waiting;
    let done = 0;
    this.#spent = 0;
    while (done < waiting.length && (done === 0 || this.#spent + waiting[done]!.cost <= this.#costPerTurn)) {
      this.#spent += waiting[done]!.cost;
      waiting[done++]!.work();
    }
    this.#waiting = waiting.slice(done);
    if (this.#waiting.length > 0) this.#plan();
  }
}
