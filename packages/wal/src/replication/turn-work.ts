import type { TurnEnd } from "./ports.ts";

/** Runs work at the end of the turn, once per item, however often the item was added. */
export class TurnWork<Item> {
  readonly #items = new Set<Item>();
  readonly #turnEnd: TurnEnd;
  readonly #work: (item: Item) => void;
  readonly #run = (): void => this.#endTurn();
  readonly #onFinished: () => void;
  #due = false;

  constructor(options: { turnEnd: TurnEnd; work: (item: Item) => void; onFinished?: () => void }) {
    this.#turnEnd = options.turnEnd;
    this.#work = options.work;
    this.#onFinished = options.onFinished ?? (() => {});
  }

  add(item: Item): void {
    this.#items.add(item);
    this.expectEnd();
  }

  /** Schedules the end-of-turn callback even if there are no items. */
  expectEnd(): void {
    if (this.#due) return;
    this.#due = true;
    this.#turnEnd.defer(this.#run);
  }

  #endTurn(): void {
    this.#due = false;
    // Items added during the loop are processed too.
    for (const item of this.#items) {
      this.#items.delete(item);
      this.#work(item);
    }
    this.#onFinished();
  }
}
