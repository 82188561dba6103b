import type { Clock, SkippingTime, Timers } from "@chronik/broker";
import type { TimerHandle } from "@chronik/wal";

/** A pending timer. */
interface PendingTimer {
  /** Monotonic time plus skipped time. */
  readonly dueMs: number;
  readonly callback: () => void;
  timer: TimerHandle;
}

interface Skip {
  readonly ms: number;
  /** Records with an earlier timestamp age by `ms`. */
  readonly beforeMs: number;
}

/** How long a skip waits for the wall clock to tick. It may never tick if the test has frozen or rewound it. */
const TICK_WAIT_MS_MAX = 100;

/**
 * The client-facing time of a cluster, which tests can advance. Timers between nodes stay on real time, so that no node
 * is considered dead after a skip.
 *
 * Records keep the timestamps of their producers, whose clocks do not move. A skip therefore ages only the records that
 * existed before it.
 */
export class SkippedTime implements SkippingTime {
  skippedMs = 0;
  readonly timers: Timers;
  readonly expirationTimers: Timers;
  readonly #clock: Clock;
  readonly #real: Timers;
  readonly #waiting = new Set<PendingTimer>();
  readonly #checks = new Set<PendingTimer>();
  #skips: readonly Skip[] = [];

  constructor({ clock, timers }: { readonly clock: Clock; readonly timers: Timers }) {
    this.#clock = clock;
    this.#real = timers;
    const defer = (callback: () => void) => timers.defer(callback);
    this.timers = { defer, set: (delayMs, callback) => this.#set(this.#waiting, delayMs, callback) };
    this.expirationTimers = { defer, set: (delayMs, callback) => this.#set(this.#checks, delayMs, callback) };
  }

  recordsNowMs(nowMs: number, ageMs: number): number {
    let olderMs = 0;
    let latestMs = nowMs;
    for (const { ms, beforeMs } of this.#skips.toReversed()) {
      olderMs += ms;
      latestMs = Math.max(latestMs, Math.min(beforeMs + ageMs, nowMs + olderMs));
    }
    return latestMs;
  }

  /** Returns a copy that can be advanced independently. */
  fork(): SkippedTime {
    const copy = new SkippedTime({ clock: this.#clock, timers: this.#real });
    copy.skippedMs = this.skippedMs;
    copy.#skips = this.#skips;
    return copy;
  }

  /** Advances the time. Resolves once new timestamps are later than all existing ones. */
  async skip(ms: number): Promise<void> {
    const beforeMs = this.#clock.nowMs() + 1;
    this.#skips = [...this.#skips, { ms, beforeMs }];
    const untilMs = this.skippedMs + ms;
    for (let next = this.#firstDue(untilMs); next !== undefined; next = this.#firstDue(untilMs)) {
      this.skippedMs = Math.max(this.skippedMs, Math.ceil(next.dueMs - this.#clock.monotonicMs()));
      this.#fire(this.#waiting, next);
    }
    this.skippedMs = Math.max(this.skippedMs, untilMs);
    for (const waiting of this.#waiting) this.#arm(this.#waiting, waiting);
    for (const check of [...this.#checks]) this.#fire(this.#checks, check);
    const deadlineMs = this.#clock.monotonicMs() + TICK_WAIT_MS_MAX;
    const isSameMoment = () => this.#clock.nowMs() < beforeMs && this.#clock.monotonicMs() < deadlineMs;
    while (this.#isChecking || isSameMoment()) {
      await new Promise<void>((resolve) => void this.#real.set(1, resolve));
    }
  }

  /** Whether a periodic check is still running. A large check continues over several event loop turns. */
  get #isChecking(): boolean {
    return [...this.#checks].some(({ dueMs }) => dueMs <= this.#nowMs());
  }

  #set(among: Set<PendingTimer>, delayMs: number, callback: () => void): TimerHandle {
    const waiting: PendingTimer = { dueMs: this.#nowMs() + delayMs, callback, timer: { cancel() {} } };
    among.add(waiting);
    this.#arm(among, waiting);
    return {
      cancel: () => {
        among.delete(waiting);
        waiting.timer.cancel();
      },
    };
  }

  #arm(among: Set<PendingTimer>, waiting: PendingTimer): void {
    waiting.timer.cancel();
    waiting.timer = this.#real.set(Math.max(0, waiting.dueMs - this.#nowMs()), () => this.#fire(among, waiting));
  }

  #fire(among: Set<PendingTimer>, waiting: PendingTimer): void {
    if (!among.delete(waiting)) return;
    waiting.timer.cancel();
    waiting.callback();
  }

  #firstDue(skippedMs: number): PendingTimer | undefined {
    const endMs = this.#clock.monotonicMs() + skippedMs;
    let first: PendingTimer | undefined;
    for (const waiting of this.#waiting) {
      if (waiting.dueMs <= endMs && waiting.dueMs < (first?.dueMs ?? Number.POSITIVE_INFINITY)) first = waiting;
    }
    return first;
  }

  #nowMs(): number {
    return this.#clock.monotonicMs() + this.skippedMs;
  }
}
