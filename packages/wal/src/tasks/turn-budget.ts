import { Fifo } from "../log/fifo.ts";
import type { TaskTimers } from "./task.ts";

interface Waiting {
  readonly cost: number;
  readonly work: () => void;
}

/**
 * Spreads the work of many callers over event loop turns, in arrival order. A single long loop needs no shared budget:
 * it is a task that calls `nextTurn`.
 */
export class TurnBudget {
  readonly #timers: Pick<TaskTimers, "defer">;
  readonly #costPerTurn: number;
  #waiting = new Fifo<Waiting>();
  #spent = 0;
  #state: "idle" | "scheduled" | "running" = "idle";

  /** @param costPerTurn The budget, in any unit. Work that costs more gets its own turn. */
  constructor(timers: Pick<TaskTimers, "defer">, costPerTurn: number) {
    this.#timers = timers;
    this.#costPerTurn = costPerTurn;
  }

  /**
   * Charges the cost if the caller may do the work now. Otherwise returns false, and the caller must queue it. Light
   * load allocates nothing: a reset of the budget is scheduled only after enough cost has accumulated.
   */
  admits(cost: number): boolean {
    if (this.#state === "running" || this.#waiting.length > 0 || !this.#fits(cost)) return false;
    this.#spent += cost;
    if (this.#spent * 4 > this.#costPerTurn) this.runLater();
    return true;
  }

  /** Queues work. Call {@link runNow} or {@link runLater} afterward. */
  add(cost: number, work: () => void): void {
    this.#waiting.push({ cost, work });
  }

  /** Charges a cost that is known only after the work, such as its duration. */
  charge(cost: number): void {
    this.#spent += cost;
  }

  /** Runs one turn's share of the queued work synchronously, unless earlier work is still in progress. */
  runNow(): void {
    if (this.#state === "idle") this.#runTurn();
  }

  /** Starts the queued work after the event loop has served other work. */
  runLater(): void {
    if (this.#state !== "idle") return;
    this.#state = "scheduled";
    this.#timers.defer(() => this.#runTurn());
  }

  /** Drops the queued work. */
  cancel(): void {
    this.#waiting = new Fifo();
  }

  #fits(cost: number): boolean {
    return this.#spent === 0 || this.#spent + cost <= this.#costPerTurn;
  }

  #runTurn(): void {
    this.#state = "running";
    this.#spent = 0;
    try {
      while (this.#waiting.length > 0 && this.#fits(this.#waiting.peek()!.cost)) {
        const { cost, work } = this.#waiting.shift()!;
        this.#spent += cost;
        work();
      }
    } finally {
      this.#state = "idle";
      if (this.#waiting.length > 0) this.runLater();
    }
  }
}
