import { setTimeout as sleep } from "node:timers/promises";
import { nodeClock } from "@chronik/common";

/** The work after which other requests get a turn. */
const SLICE_MS = 20;
/** The pause, relative to the work before it. A request needs many turns of the event loop, so one is not enough. */
const PAUSE_SHARE = 0.1;
/** Work continues this long even if the deadline has passed, so that a slow fetch is not wasted. */
const WORK_MS_MIN = 250;

/** Limits the time for processing fetched records, and shares the thread with other requests meanwhile. */
export class TimeBudget {
  #untilMs: number;
  #sliceBeganMs: number | undefined;
  /** Whether {@link allowsMore} has returned false. */
  isSpent = false;

  /** @param untilMs The deadline, on the monotonic clock. */
  constructor(untilMs: number) {
    this.#untilMs = untilMs;
  }

  /** Call before each record and after each batch. Pauses for other requests. The first call returns true. */
  async allowsMore(): Promise<boolean> {
    const nowMs = nodeClock.monotonicMs();
    if (this.#sliceBeganMs === undefined) {
      this.#sliceBeganMs = nowMs;
      this.#untilMs = Math.max(this.#untilMs, nowMs + WORK_MS_MIN);
    } else if (nowMs - this.#sliceBeganMs >= SLICE_MS) {
      await sleep((nowMs - this.#sliceBeganMs) * PAUSE_SHARE);
      this.#sliceBeganMs = nodeClock.monotonicMs();
    }
    this.isSpent = nowMs >= this.#untilMs;
    return !this.isSpent;
  }
}
