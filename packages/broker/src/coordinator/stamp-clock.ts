import type { Clock } from "../ports.ts";

/**
 * Provides timestamps for one shard's records. If the wall clock were set back, new records would expire too early.
 * Timestamps therefore continue from the shard's latest one and advance at least as fast as the monotonic clock.
 */
export class StampClock {
  readonly #clock: Clock;
  /** Offset of the timestamps from the monotonic clock. */
  #leadMs: number;

  /** `newestStampMs` is the latest timestamp in the shard, or -Infinity if there is none. */
  constructor(clock: Clock, newestStampMs: number) {
    this.#clock = clock;
    this.#leadMs = newestStampMs - clock.monotonicMs();
  }

  /** Returns whole milliseconds since the Unix epoch. */
  stampMs(): number {
    const monotonicMs = this.#clock.monotonicMs();
    this.#leadMs = Math.max(this.#leadMs, this.#clock.nowMs() - monotonicMs);
    return Math.round(monotonicMs + this.#leadMs);
  }
}
