/** A Fetch that waits for more bytes, registered with each partition that it reads. */
export interface FetchWaiter<Partition> {
  /**
   * Whether the fetch has completed. It is then removed lazily, because deregistering from 10,000 partitions would cost
   * as much as registering.
   */
  readonly isOver: boolean;
  /** Called when the partition may have more data or has a new leader. */
  wake(partition: Partition): void;
}

/** The fetches that wait on one partition, optimized for the usual zero or one. */
export class FetchWaiters<Partition> {
  #first: FetchWaiter<Partition> | null = null;
  #others: FetchWaiter<Partition>[] | null = null;
  /** List length at which completed waiters are purged. */
  #othersMax = 1;

  add(waiter: FetchWaiter<Partition>): void {
    if (this.#first === null || this.#first.isOver) {
      this.#first = waiter;
      return;
    }
    this.#others ??= [];
    if (this.#others.length >= this.#othersMax) {
      this.#others = this.#others.filter(({ isOver }) => !isOver);
      this.#othersMax = 2 * this.#others.length + 1;
    }
    this.#others.push(waiter);
  }

  /** Wakes all waiters. Each stays registered until it completes. */
  wakeAll(partition: Partition): void {
    if (this.#first?.isOver) this.#first = null;
    this.#first?.wake(partition);
    if (this.#others === null) return;
    const others = this.#others.filter(({ isOver }) => !isOver);
    this.#others = others.length > 0 ? others : null;
    for (const waiter of others) waiter.wake(partition);
  }
}
