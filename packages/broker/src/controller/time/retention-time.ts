/**
 * The time by which everything expires (ADR 14).
 *
 * A node cannot tell a wrong clock from downtime, so age passes only with running time: the time that has passed on the
 * monotonic clock while a node had the data directory open. Some state, such as a committed offset, has only a
 * wall-clock timestamp. To find its age, the node remembers what its wall clock has shown. A timestamp is at least a
 * week old if it is lower than every reading in the last week of running time.
 */
import type { Clock } from "../../ports.ts";

/** A smaller change of the wall clock against the monotonic clock is ignored. */
const JUMP_MS_MIN = 100;
/** Beyond this number, periods are merged. */
const PERIODS_MAX = 64;
/** Longer than any finite retention that matters. */
const CENTURY_MS = 100 * 365 * 86_400_000;

/** A stretch of running time without a jump of the wall clock or a restart. It lasts until the next one begins. */
interface Period {
  /** The running time at which it begins. */
  readonly fromMs: number;
  /** The wall clock minus the running time. */
  readonly leadMs: number;
}

/** A period in a form that another node can use: how long ago it began, and what the wall clock showed then. */
export interface PastReading {
  readonly ageMs: number;
  readonly wallMs: number;
}

/** The state that survives a restart. An outdated copy only delays expiration. */
export interface StoredTime {
  readonly runningMs: number;
  readonly periods: readonly Period[];
}

/** Tells which timestamps have expired. */
export interface ExpiryTime {
  /**
   * Returns the time to compare with timestamps that expire after `ageMs`. It is the wall clock, unless that has jumped
   * or the node was down within the last `ageMs`. It is −Infinity if the node does not know the clock of that long ago.
   */
  nowMs(ageMs: number): number;
}

export class RetentionTime implements ExpiryTime {
  /** The clock from which timestamps must be taken, so that no reading goes unnoticed. */
  readonly clock: Clock;
  /** Called when the wall clock is set back, with the size of the jump. */
  onSetBack: (jumpMs: number) => void = () => {};
  readonly #source: Clock;
  /** The running time minus the monotonic clock. */
  readonly #offsetMs: number;
  /** Oldest first. */
  #periods: Period[];

  constructor(source: Clock, stored: StoredTime = { runningMs: 0, periods: [] }) {
    this.#source = source;
    this.#offsetMs = stored.runningMs - source.monotonicMs();
    this.#periods = [...stored.periods];
    this.clock = { monotonicMs: () => source.monotonicMs(), nowMs: () => this.#read() };
  }

  runningMs(): number {
    return this.#offsetMs + this.#source.monotonicMs();
  }

  nowMs(ageMs: number): number {
    const wallMs = this.#read();
    const sinceMs = this.runningMs() - ageMs;
    const periods = this.#periods;
    const currentLeadMs = periods.at(-1)!.leadMs;
    let lowestMs = Number.POSITIVE_INFINITY;
    for (const { fromMs, leadMs } of periods.toReversed()) {
      if (fromMs <= sinceMs) return wallMs + Math.min(lowestMs, leadMs - currentLeadMs);
      // The first timestamp of a later period has not expired, and neither has one that is lower by less than a jump.
      lowestMs = Math.min(lowestMs, fromMs - sinceMs + leadMs - currentLeadMs - JUMP_MS_MIN);
    }
    return Number.NEGATIVE_INFINITY;
  }

  toStored(): StoredTime {
    this.#read();
    return { runningMs: this.runningMs(), periods: [...this.#periods] };
  }

  /** Returns the readings that this node knows, oldest first. */
  history(): PastReading[] {
    const { runningMs, periods } = this.toStored();
    return periods.map(({ fromMs, leadMs }) => ({ ageMs: runningMs - fromMs, wallMs: fromMs + leadMs }));
  }

  /**
   * Adds another node's history. It may reach further back, and it may have lower readings, from which that node took
   * timestamps while this one was down.
   */
  inherit(history: readonly PastReading[]): void {
    const { runningMs, periods: own } = this.toStored();
    const other = history.map(({ ageMs, wallMs }) => ({
      fromMs: runningMs - ageMs,
      leadMs: wallMs - runningMs + ageMs,
    }));
    const leadAt = (periods: readonly Period[], atMs: number) =>
      periods.findLast(({ fromMs }) => fromMs <= atMs)?.leadMs ?? Number.POSITIVE_INFINITY;
    const merged: Period[] = [];
    for (const fromMs of [...own, ...other].map((period) => period.fromMs).sort((one, next) => one - next)) {
      const leadMs = Math.min(leadAt(own, fromMs), leadAt(other, fromMs));
      if (fromMs <= runningMs && leadMs !== merged.at(-1)?.leadMs) merged.push({ fromMs, leadMs });
    }
    this.#periods = [...merged, { fromMs: runningMs, leadMs: own.at(-1)!.leadMs }];
    this.#merge(runningMs);
  }

  /** Assumes that the clock has never jumped before, and has only reached `wallMs`. */
  assumeSteadyUntil(wallMs: number): void {
    this.inherit([{ ageMs: CENTURY_MS, wallMs: Math.min(wallMs, this.#read()) - CENTURY_MS }]);
  }

  #read(): number {
    const wallMs = this.#source.nowMs();
    const fromMs = this.runningMs();
    const leadMs = wallMs - fromMs;
    const jumpMs = leadMs - (this.#periods.at(-1)?.leadMs ?? Number.NEGATIVE_INFINITY);
    if (Math.abs(jumpMs) < JUMP_MS_MIN) return wallMs;
    if (this.#periods.length > 0) {
      SIMULATION: globalThis.chronikSometimes?.("a clock jump does not expire records");
    }
    this.#periods.push({ fromMs, leadMs });
    this.#merge(fromMs);
    if (jumpMs < 0) this.onSetBack(-jumpMs);
    return wallMs;
  }

  /** Merges the past periods that differ least for their age. They get the lower lead, so nothing expires earlier. */
  #merge(runningMs: number): void {
    const periods = this.#periods;
    while (periods.length > PERIODS_MAX) {
      const errors = periods
        .slice(1, -1)
        .map(({ fromMs, leadMs }, before) => Math.abs(leadMs - periods[before]!.leadMs) / (runningMs - fromMs + 1));
      const at = errors.indexOf(Math.min(...errors));
      const { fromMs, leadMs } = periods[at]!;
      periods.splice(at, 2, { fromMs, leadMs: Math.min(leadMs, periods[at + 1]!.leadMs) });
    }
  }
}
