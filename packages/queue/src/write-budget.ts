/** The calls of a burst are rejected if the cluster confirms nothing for this long. It outlasts a failover. */
const STALL_MS = 10_000;

export interface BudgetOptions {
  readonly limitBytes: number;
  /** Approximate heap usage of a call in progress, without its records: promises, suspended functions and timers. */
  readonly callBytes: number;
  /**
   * Whether calls that exceed the limit within one event loop turn wait instead of failing. The cluster has had no
   * chance to confirm any of them, so they are no sign of a stall.
   */
  readonly acceptsBursts: boolean;
  readonly deadlineMs: number;
  readonly fullError: () => Error;
}

interface Waiter {
  readonly bytes: number;
  /** The same as `bytes` if the call came after the burst, and otherwise 0. */
  readonly lateBytes: number;
  readonly start: () => void;
  readonly reject: (error: Error) => void;
}

/**
 * Limits the memory of the writes in progress, and starts them in order. While a burst is waiting, half of the limit is
 * for the writes that have started, and half for the calls that wait behind the burst.
 */
export class WriteBudget {
  readonly #options: BudgetOptions;
  #usedBytes = 0;
  #lateBytes = 0;
  /** The excess of one burst and the calls after it, and the index of the first that has not started. */
  readonly #waiters: Waiter[] = [];
  #next = 0;
  /** Whether the buffer had space when this turn began, and no earlier burst was waiting. */
  #isInBurst = false;
  #stallTimer: NodeJS.Timeout | undefined;

  constructor(options: BudgetOptions) {
    this.#options = options;
  }

  /** Starts the write now or later, or rejects without starting it. */
  run<Result>(recordBytes: number, write: () => Promise<Result>): Promise<Result> {
    const { limitBytes, callBytes, acceptsBursts, fullError } = this.#options;
    const bytes = callBytes + recordBytes;
    const isWaiting = this.#waiters.length > 0;
    if (!isWaiting && this.#fits(bytes, limitBytes)) {
      if (acceptsBursts && !this.#isInBurst) this.#startBurst();
      return this.#start(bytes, write);
    }
    const lateBytes = this.#isInBurst ? 0 : bytes;
    if (lateBytes > 0 && (!isWaiting || this.#lateBytes + bytes > limitBytes / 2)) return Promise.reject(fullError());
    this.#lateBytes += lateBytes;
    return new Promise((resolve, reject) => {
      this.#waiters.push({ bytes, lateBytes, start: () => resolve(this.#start(bytes, write)), reject });
    });
  }

  #fits(bytes: number, limitBytes: number): boolean {
    return this.#usedBytes === 0 || this.#usedBytes + bytes <= limitBytes;
  }

  #startBurst(): void {
    this.#isInBurst = true;
    setImmediate(() => {
      this.#isInBurst = false;
      if (this.#waiters.length === 0) return;
      this.#stallTimer = setTimeout(() => this.#endBurst(), Math.min(STALL_MS, this.#options.deadlineMs));
    });
  }

  #start<Result>(bytes: number, write: () => Promise<Result>): Promise<Result> {
    const written = write();
    this.#usedBytes += bytes;
    written.then(
      () => this.#finish(bytes, true),
      () => this.#finish(bytes, false),
    );
    return written;
  }

  #finish(bytes: number, isConfirmed: boolean): void {
    this.#usedBytes -= bytes;
    if (this.#waiters.length === 0) return;
    if (isConfirmed) this.#stallTimer?.refresh();
    for (; this.#next < this.#waiters.length; this.#next++) {
      const waiter = this.#waiters[this.#next]!;
      if (!this.#fits(waiter.bytes, this.#options.limitBytes / 2)) return this.#dropStarted();
      this.#lateBytes -= waiter.lateBytes;
      waiter.start();
    }
    this.#endBurst();
  }

  /** Removes the started calls from the list in batches, because removing one at a time takes quadratic time. */
  #dropStarted(): void {
    if (this.#next * 8 < this.#waiters.length) return;
    this.#waiters.splice(0, this.#next);
    this.#next = 0;
  }

  /** Rejects the calls that are still waiting. */
  #endBurst(): void {
    clearTimeout(this.#stallTimer);
    this.#stallTimer = undefined;
    const error = this.#options.fullError();
    for (const waiter of this.#waiters.splice(0).slice(this.#next)) waiter.reject(error);
    this.#next = 0;
    this.#lateBytes = 0;
  }
}
