import { formatDuration } from "@chronik/diagnostics";
import type { Clock, Logger } from "../../ports.ts";

/** Clocks within this difference agree. */
const DIFFERENCE_MS_MAX = 60_000;
/**
 * Stricter limit for a clock that was wrong. The hysteresis keeps a borderline clock from being reported repeatedly.
 */
const SMALL_DIFFERENCE_MS_MAX = DIFFERENCE_MS_MAX / 2;
/** A node that gets no readings from a majority trusts its own clock only after this time. */
const SILENCE_MS_MAX = 3_600_000;

/** Wall-clock readings, each as its lead in milliseconds over this process's monotonic clock. */
export interface ClockReadings {
  readonly leadsMs: readonly number[];
  /** Number of nodes in the cluster, including those that did not respond. */
  readonly memberCount: number;
}

/**
 * Returns this machine's wall clock while a majority agrees with it, and the majority's time otherwise (ADR 14).
 *
 * The last agreed time is extrapolated with the monotonic clock, so a jump of the wall clock is detected on the next
 * read, even if no peer is reachable. Before the first agreement, if the readings differ, the latest clock wins:
 * state with too early a timestamp would look older than it is.
 */
export class ClusterClock implements Clock {
  readonly #clock: Clock;
  readonly #logger: Logger;
  #hasOthers: () => boolean = () => true;
  readonly #startMs: number;
  /** Lead of the effective time over the monotonic clock; null if only the local clock is known. */
  #leadMs: number | null = null;
  #isAgreed = false;
  /**
   * Lead of the local wall clock over the monotonic clock when it last matched the clocks of a majority of the voters;
   * null if it has not. A different lead now means that the wall clock has jumped.
   */
  #confirmedLeadMs: number | null = null;
  #fault: "wrong" | "disputed" | null = null;

  constructor(options: {
    /** The local clock. */
    readonly clock: Clock;
    readonly logger: Logger;
  }) {
    const { clock, logger } = options;
    this.#clock = clock;
    this.#logger = logger;
    this.#startMs = clock.monotonicMs();
  }

  /** @param hasOthers Whether the cluster currently has other nodes. Assumed true until this is called. */
  compareWithOthers(hasOthers: () => boolean): void {
    this.#hasOthers = hasOthers;
  }

  monotonicMs(): number {
    return this.#clock.monotonicMs();
  }

  nowMs(): number {
    const ownMs = this.#clock.nowMs();
    if (this.#leadMs === null) return ownMs;
    const expectedMs = this.#clock.monotonicMs() + this.#leadMs;
    return Math.abs(ownMs - expectedMs) <= this.#differenceMsMax ? ownMs : Math.round(expectedMs);
  }

  /** Whether the local clock agrees with a majority, or there is none to compare it with. */
  get isTrusted(): boolean {
    if (!this.#hasOthers()) return true;
    if (this.#leadMs === null) return this.#clock.monotonicMs() - this.#startMs >= SILENCE_MS_MAX;
    return this.#isAgreed && Math.abs(this.#aheadMs(this.#leadMs)) <= this.#differenceMsMax;
  }

  /** Whether {@link nowMs} cannot be far behind a majority: without an agreement, it follows the latest clock. */
  get isCompared(): boolean {
    return this.#leadMs !== null || this.isTrusted || this.#isConfirmed;
  }

  /** Whether {@link nowMs} follows a time on which a majority has agreed, even if the local clock is wrong. */
  get isAgreed(): boolean {
    return this.#isAgreed || this.isTrusted || this.#isConfirmed;
  }

  /** Whether only the voters have confirmed the local clock, and it has not jumped since. */
  get #isConfirmed(): boolean {
    const confirmed = this.#confirmedLeadMs;
    return this.#leadMs === null && confirmed !== null && Math.abs(this.#aheadMs(confirmed)) <= DIFFERENCE_MS_MAX;
  }

  /** Called when this is the only node, so that there is no clock to compare with. */
  alone(): void {
    this.#leadMs = null;
    this.#isAgreed = false;
    this.#updateFault();
  }

  /**
   * Applies new readings. They set the time only if, with this node, they come from a majority of all nodes.
   *
   * A cluster also works with fewer nodes, such as a single voter whose learner is down, and its scheduled records must
   * not wait for the rest. Readings from a majority of the voters therefore confirm the local clock if none differs
   * from it. That is not enough to make it trusted.
   */
  observe({ leadsMs, memberCount }: ClockReadings, isFromVoterMajority: boolean): void {
    const ownMs = this.#aheadMs(0);
    const all = [...leadsMs, ownMs];
    if (all.length <= memberCount / 2) {
      if (leadsMs.some((leadMs) => Math.abs(leadMs - ownMs) > DIFFERENCE_MS_MAX)) this.#confirmedLeadMs = null;
      else if (isFromVoterMajority) this.#confirmedLeadMs = ownMs;
      return;
    }
    const agreed = agreedLead({ leadsMs: all, memberCount }, DIFFERENCE_MS_MAX);
    if (agreed !== null) {
      this.#leadMs = agreed;
      this.#isAgreed = true;
    } else if (!this.#isAgreed) this.#leadMs = Math.max(...all);
    this.#updateFault();
  }

  /** Whether these readings and the local clock already form an agreeing majority. */
  isSettledBy({ leadsMs, memberCount }: ClockReadings): boolean {
    return agreedLead({ leadsMs: [...leadsMs, this.#aheadMs(0)], memberCount }, SMALL_DIFFERENCE_MS_MAX) !== null;
  }

  get #differenceMsMax(): number {
    return this.#fault === null ? DIFFERENCE_MS_MAX : SMALL_DIFFERENCE_MS_MAX;
  }

  /** How far the local wall clock is ahead of a clock with this lead. */
  #aheadMs(leadMs: number): number {
    return this.#clock.nowMs() - this.#clock.monotonicMs() - leadMs;
  }

  /** Logs once when a fault begins and once when it ends. */
  #updateFault(): void {
    const before = this.#fault;
    const isRight = this.#leadMs === null || this.isTrusted;
    this.#fault = isRight ? null : this.#isAgreed ? "wrong" : "disputed";
    if (this.#fault === before) return;
    const aheadMs = this.#leadMs === null ? 0 : Math.round(this.#aheadMs(this.#leadMs));
    if (this.#fault === null) {
      this.#logger.info("the clock of this machine agrees with the other nodes again");
    } else if (this.#fault === "wrong") {
      SIMULATION: globalThis.chronikSometimes?.("the clock of a node is wrong");
      const difference = `${formatDuration(Math.abs(aheadMs))} ${aheadMs > 0 ? "ahead of" : "behind"} the other nodes`;
      this.#logger.error(`the clock of this machine is wrong: ${difference}; using their time instead`, { aheadMs });
    } else {
      this.#logger.error("the clocks of the nodes differ, and no majority of them agrees; using the latest one", {
        aheadMs,
      });
    }
  }
}

/** The median of the tightest majority of readings; null if no majority agrees. */
function agreedLead({ leadsMs, memberCount }: ClockReadings, differenceMsMax: number): number | null {
  const sorted = leadsMs.toSorted((a, b) => a - b);
  const majority = Math.floor(memberCount / 2) + 1;
  let closestMs = differenceMsMax;
  let agreed: number | null = null;
  for (let first = 0; first + majority <= sorted.length; first++) {
    const spreadMs = sorted[first + majority - 1]! - sorted[first]!;
    if (spreadMs > closestMs) continue;
    closestMs = spreadMs;
    agreed = sorted[first + Math.floor(majority / 2)]!;
  }
  return agreed;
}
