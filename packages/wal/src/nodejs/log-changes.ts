/** A point in the history of a log's truncations. */
export interface TruncationHistory {
  /** The truncation that came next, and the point after it. */
  next: (TruncationHistory & { readonly offset: number }) | null;
}

/**
 * Notifies the readers of an `EntryLog` of changes. The log keeps only the latest point of its history, and each reader
 * keeps the point that it has reached, so a reader that is abandoned needs no cleanup.
 */
export class LogChanges {
  #latest: TruncationHistory = { next: null };
  readonly #waiters = new Set<() => void>();

  get latest(): TruncationHistory {
    return this.#latest;
  }

  /** Records that the entries from `offset` on were removed. */
  truncated(offset: number): void {
    const truncation = { offset, next: null };
    this.#latest.next = truncation;
    this.#latest = truncation;
    this.notify();
  }

  /** Calls `wake` at each change, until the returned function is called. */
  subscribe(wake: () => void): () => void {
    this.#waiters.add(wake);
    return () => void this.#waiters.delete(wake);
  }

  notify(): void {
    for (const wake of this.#waiters) wake();
  }
}
