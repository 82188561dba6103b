/** Keeps writes in the order of their calls while one of them waits for a check. */
export class WriteGate {
  /** Resolves once the last held write has started or failed. Null if there is none. */
  #last: Promise<unknown> | null = null;

  /** Starts the write after the earlier ones, unless its check rejects. */
  pass<Result>(check: Promise<unknown> | null, write: () => Promise<Result>): Promise<Result> {
    if (check === null && this.#last === null) return write();
    const turn = Promise.allSettled([this.#last, check]).then(() => check);
    const result = turn.then(write);
    const last = Promise.allSettled([turn]).then(() => {
      if (this.#last === last) this.#last = null;
    });
    this.#last = last;
    return result;
  }
}
