/** Calls `done` once when finished, synchronously or later. */
type Work = (done: () => void) => void;

/** Runs possibly asynchronous work in FIFO order per key. */
export class OrderedWork<Key> {
  /** Has entries only for busy keys. The first item of each list is running. */
  readonly #waiting = new Map<Key, Work[]>();

  /** Whether work is running, so that new work would have to wait. */
  isBusy(key: Key): boolean {
    return this.#waiting.size > 0 && this.#waiting.has(key);
  }

  add(key: Key, work: Work): void {
    const waiting = this.#waiting.get(key);
    if (waiting !== undefined) {
      waiting.push(work);
      return;
    }
    const begun = [work];
    this.#waiting.set(key, begun);
    this.#run(key, begun);
  }

  /** Drops queued work. Running work finishes normally. */
  clear(): void {
    for (const waiting of this.#waiting.values()) waiting.length = Math.min(waiting.length, 1);
  }

  #run(key: Key, waiting: Work[]): void {
    while (waiting.length > 0) {
      let isOver = false;
      let isLate = false;
      waiting[0]!(() => {
        isOver = true;
        waiting.shift();
        if (isLate) this.#run(key, waiting);
      });
      isLate = true;
      if (!isOver) return;
    }
    this.#waiting.delete(key);
  }
}
