interface Timer {
  readonly atMs: number;
  readonly callback: () => void;
}

/** An event loop that a test controls. Turns end and time passes only when the test requests it. */
export class ManualTime {
  /** Time since the start of the test. */
  elapsedMs = 0;
  /** Sorted by time, and simultaneous timers by creation order. */
  readonly #timers: Timer[] = [];
  #deferred: (() => void)[] = [];

  get timerCount(): number {
    return this.#timers.length;
  }

  set(delayMs: number, callback: () => void): { cancel(): void } {
    const timer = { atMs: this.elapsedMs + delayMs, callback };
    this.#timers.splice(this.#timers.findLastIndex(({ atMs }) => atMs <= timer.atMs) + 1, 0, timer);
    return {
      cancel: () => {
        const index = this.#timers.indexOf(timer);
        if (index !== -1) this.#timers.splice(index, 1);
      },
    };
  }

  defer(callback: () => void): void {
    this.#deferred.push(callback);
  }

  /** Runs deferred callbacks, including newly deferred ones, until none are left. */
  endTurn(): void {
    while (this.next());
  }

  /** Runs only the callbacks deferred so far. Returns false if there were none. */
  next(): boolean {
    const due = this.#deferred;
    this.#deferred = [];
    for (const callback of due) callback();
    return due.length > 0;
  }

  /** Advances to the next timer and runs it in its own turn. Returns false if there is none. */
  step(): boolean {
    const next = this.#timers.shift();
    if (next === undefined) return false;
    this.elapsedMs = Math.max(this.elapsedMs, next.atMs);
    next.callback();
    this.endTurn();
    return true;
  }

  /** Advances time and runs every timer at its due time. */
  advance(durationMs: number): void {
    const untilMs = this.elapsedMs + durationMs;
    this.endTurn();
    while (this.#timers[0] !== undefined && this.#timers[0].atMs <= untilMs) this.step();
    this.elapsedMs = untilMs;
  }

  /** Advances time while the process is stalled. Timers that became due run late. */
  stall(durationMs: number): void {
    this.elapsedMs += durationMs;
    this.advance(0);
  }
}
