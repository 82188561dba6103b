/** Limits concurrent reads, each of which may hold 50 MB of records or more. */
export class Semaphore {
  readonly #max: number;
  readonly #waiting: (() => void)[] = [];
  #taken = 0;

  constructor(max: number) {
    this.#max = max;
  }

  /** Runs `work` once a permit is free, in FIFO order. */
  async during<Result>(work: () => Promise<Result>): Promise<Result> {
    if (this.#taken < this.#max) this.#taken++;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await work();
    } finally {
      this.leave();
    }
  }

  /** Takes a permit without waiting. If it returns true, the caller must call {@link leave}. */
  enter(): boolean {
    if (this.#taken >= this.#max) return false;
    this.#taken++;
    return true;
  }

  leave(): void {
    const next = this.#waiting.shift();
    // Hand the permit directly to the next waiter.
    if (next === undefined) this.#taken--;
    else next();
  }
}
