import type { TimerHandle } from "@chronik/wal";
import type { Clock, Timers } from "../../ports.ts";

/** Duration of a Raft tick. */
export const TICK_MS = 50;
/** Tick interval of a single node. */
const ALONE_MS = 1000;

/** Ticks that are later than this are skipped. */
const CATCH_UP_MS_MAX = 2 * TICK_MS;
/** Spans the pause between two heartbeats, but not an election timeout, because a stall delivers them all at once. */
const QUIET_TICKS_MAX = 4;

export interface RaftTickerOptions {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly tick: () => void;
  /** Counts and delivers the ticks that need no wakeup. Default: there are none. */
  readonly quiet?: { count(): number; tick(): void };
  /** Whether the node has no peers. Call {@link RaftTicker.wake} when that may have changed. Default: false. */
  readonly isAlone?: () => boolean;
}

/**
 * Turns the monotonic clock into ticks. It sleeps through quiet ticks, and delivers them before the next input or tick.
 *
 * After a stall (SIGSTOP, a long GC pause) only a bounded number of ticks is replayed: the process must read its
 * sockets before it concludes that its peers are down. A single node ticks rarely, so that it is cheap when idle.
 */
export class RaftTicker {
  readonly #clock: Clock;
  readonly #timers: Timers;
  readonly #tick: () => void;
  readonly #isAlone: () => boolean;
  readonly #quiet: RaftTickerOptions["quiet"];
  /** The ticks from `#nextMs` on that the timer sleeps through. */
  #quietTicks = 0;
  /** Whether the next tick gets a wakeup in any case. */
  #staysAwake = false;
  #sleeps = false;
  #timer: TimerHandle | null = null;
  #nextMs = 0;

  constructor(options: RaftTickerOptions) {
    this.#clock = options.clock;
    this.#timers = options.timers;
    this.#tick = options.tick;
    this.#quiet = options.quiet;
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
    this.#quietTicks = 0;
  }

  /** Delivers the next tick on time, unless the node is still alone. */
  wake(): void {
    this.#staysAwake = true;
    if (!this.#sleeps) this.input(() => {});
    else if (!this.#isAlone()) this.start();
  }

  /** Runs an input after the ticks that are due, and moves the deadline if the input has changed it. */
  input<Result>(run: () => Result): Result {
    this.#catchUp();
    const result = run();
    if (this.#timer !== null && !this.#sleeps && this.#countQuiet() !== this.#quietTicks) this.#schedule();
    return result;
  }

  #countQuiet(): number {
    return this.#staysAwake ? 0 : Math.min(QUIET_TICKS_MAX, this.#quiet?.count() ?? 0);
  }

  #catchUp(nowMs = this.#clock.monotonicMs()): void {
    while (this.#quietTicks > 0 && this.#nextMs <= nowMs) {
      this.#quietTicks--;
      this.#nextMs += TICK_MS;
      this.#quiet!.tick();
    }
    // The timer is overdue. Otherwise each input after a stall would replay more of the missed ticks.
    if (this.#nextMs <= nowMs) this.#staysAwake = true;
  }

  #schedule(): void {
    this.#timer?.cancel();
    this.#sleeps = this.#isAlone();
    this.#quietTicks = this.#sleeps ? 0 : this.#countQuiet();
    const dueMs = this.#nextMs + this.#quietTicks * TICK_MS;
    const delayMs = this.#sleeps ? ALONE_MS : Math.max(0, dueMs - this.#clock.monotonicMs());
    this.#timer = this.#timers.set(delayMs, () => {
      this.#catchUp(dueMs);
      const lateMs = this.#clock.monotonicMs() - this.#nextMs;
      // One tick per event loop turn, even if several are due, so that messages are processed in between.
      this.#nextMs += lateMs > CATCH_UP_MS_MAX ? lateMs : TICK_MS;
      this.#staysAwake = lateMs > TICK_MS;
      this.#tick();
      if (this.#timer !== null) this.#schedule();
    });
  }
}
