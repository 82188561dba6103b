/** Limits concurrent work, such as reads that may each hold 50 MB of records or more. */
export class Semaphore {
  readonly #max: number;
  readonly #waiting = new Set<() => void>();
  /** The user of each permit that {@link enter} has given out. */
  readonly #users: string[] = [];
  #taken = 0;

  constructor(max: number) {
    this.#max = max;
  }

  /**
   * Runs `work` once a permit is free, in FIFO order.
   *
   * @param signal Ends the wait, and rejects with its reason.
   */
  async during<Result>(work: () => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    if (this.#taken < this.#max) this.#taken++;
    else await this.#wait(signal);
    try {
      return await work();
    } finally {
      this.leave();
    }
  }

  /**
   * Takes a permit without waiting. If it returns true, the caller must call {@link leave} with the same user.
   *
   * @param user Gets at most half of the permits. Null if the viewer is anonymous.
   */
  enter(user: string | null = null): boolean {
    if (this.#taken >= this.#max) return false;
    if (this.#users.filter((other) => other === user).length >= this.#max / 2) return false;
    if (user !== null) this.#users.push(user);
    this.#taken++;
    return true;
  }

  leave(user: string | null = null): void {
    if (user !== null) this.#users.splice(this.#users.indexOf(user), 1);
    const [next] = this.#waiting;
    if (next === undefined) this.#taken--;
    else {
      // Hand the permit directly to the next waiter.
      this.#waiting.delete(next);
      next();
    }
  }

  #wait(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      this.#waiting.add(resolve);
      signal?.addEventListener("abort", () => {
        if (this.#waiting.delete(resolve)) reject(signal.reason);
      });
    });
  }
}
