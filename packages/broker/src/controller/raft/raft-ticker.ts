import type { TimerHandle } from "@chronik/wal";
import type { Clock, Timers } from "../../ports.ts";

/** Duration of a Raft tick. */
export const TICK_MS = 50;
/** Tick interval of a single node. */
const ALONE_MS = 1000;

/** Ticks that are later than this are skipped. */
const CATCH_UP_MS_MAX = 2 * TICK_MS;

export interface RaftTickerOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly tick: () => void;
  /** Whether the node has no peers. Call {@link RaftTicker.wake} when that may have changed. Default: false. */
  readonly isAlone?: () => boolean;
}

/**
 * Turns the monotonic clock into ticks.
 *
 * After a stall (SIGSTOP, a long GC pause) only a bounded number of ticks is replayed: the process must read its
 * sockets before it concludes that its peers are down. A single node ticks rarely, so that it is cheap when idle.
 */
export class RaftTicker {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #tick: () => void;
  readonly #isAlone: () => boolean;
  #sleeps = false;
  #timer: TimerHandle | null = null;
  #nextMs = 0;

  constructor(options: RaftTickerOptions) {
    this.#clock = options.clock;
    this.#timers = options.timers;
    this.#tick = options.tick;
    this.#isAlone = options.isAlone ?? (() => false);
  }

  start(): void {
    this.#nextMs = this.#clock.monotonicMs() + TICK_MS;
    this.#schedule();
  }

  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#sleeps = false;
  }

  /** Resumes normal ticks if the node is no longer alone. */
  wake(): void {
    if (!this.#sleeps || this.#isAlone()) return;
    this.stop();
    this.start();
  }

  #schedule(): void {
    this.#sleeps = this.#isAlone();
    const delayMs = this.#sleeps ? ALONE_MS : Math.max(0, this.#nextMs - this.#clock.monotonicMs());
    this.#timer = this.#timers.set(delayMs, () => {
      const lateMs = this.#clock.monotonicMs() - this.#nextMs;
      // One tick per event loop turn, even if several are due, so that messages are processed in between.
      this.#nextMs += lateMs > CATCH_UP_MS_MAX ? lateMs : TICK_MS;
      this.#schedule();
      this.#tick();
    });
  }
}
