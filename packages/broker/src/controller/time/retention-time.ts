import type { VerifiedClock } from "./cluster-clock.ts";

/** A gain of the wall clock up to this size between two reads is a correction, not a jump. */
const STEP_MS_MAX = 60_000;
/** Time that an operator has to revert a jump. */
const JUMP_ACCEPTED_AFTER_MS = 3_600_000;

/**
 * The time used to expire records, tombstones and committed offsets (ADR 14). It follows cluster time, like their
 * timestamps. Deletion is irreversible, so a forward jump takes effect only after it has persisted for an hour, and
 * nothing expires while the clock is untrusted.
 */
export class RetentionTime {
  readonly #clock: VerifiedClock;
  /** The accepted lead of the wall clock over the monotonic clock. */
  #leadMs: number;
  /** A jump that has not been accepted yet, and when it was first seen. */
  #jump: { readonly leadMs: number; readonly sinceMs: number } | null = null;

  constructor(clock: VerifiedClock) {
    this.#clock = clock;
    this.#leadMs = clock.nowMs() - clock.monotonicMs();
  }

  /**
   * Milliseconds since the Unix epoch, never later than the wall clock; −Infinity while nothing may expire. Must be
   * called regularly.
   */
  nowMs(): number {
    const monotonicMs = this.#clock.monotonicMs();
    const leadMs = this.#clock.nowMs() - monotonicMs;
    if (this.#isAccepted(leadMs, monotonicMs)) {
      this.#leadMs = leadMs;
      this.#jump = null;
    } else {
      SIMULATION: globalThis.chronikSometimes?.("a clock jump does not expire records");
    }
    return this.#clock.isTrusted ? monotonicMs + this.#leadMs : Number.NEGATIVE_INFINITY;
  }

  #isAccepted(leadMs: number, monotonicMs: number): boolean {
    if (leadMs <= this.#leadMs + STEP_MS_MAX) return true;
    if (this.#jump === null || Math.abs(leadMs - this.#jump.leadMs) > STEP_MS_MAX) {
      this.#jump = { leadMs, sinceMs: monotonicMs };
    }
    return monotonicMs - this.#jump.sinceMs >= JUMP_ACCEPTED_AFTER_MS;
  }
}
