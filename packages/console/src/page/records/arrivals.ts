import type { RecordView } from "../../api.ts";

/** Maximum number of live records kept. */
export const ARRIVALS_MAX = 1000;

/** The live records received since the list was loaded. Plain data. */
export interface Arrivals {
  /** Newest first. */
  readonly shown: readonly RecordView[];
  /** Buffered while the list is paused, in arrival order. */
  readonly waiting: readonly RecordView[];
  /** Number of records dropped. */
  readonly skipped: number;
}

export const NO_ARRIVALS: Arrivals = { shown: [], waiting: [], skipped: 0 };

export function arrive(before: Arrivals, records: readonly RecordView[], skipped = 0): Arrivals {
  const all = [...before.waiting, ...records];
  const waiting = all.slice(-ARRIVALS_MAX);
  return { ...before, waiting, skipped: before.skipped + skipped + all.length - waiting.length };
}

export function showWaiting({ shown, waiting, skipped }: Arrivals): Arrivals {
  const all = [...waiting.toReversed(), ...shown];
  return { shown: all.slice(0, ARRIVALS_MAX), waiting: [], skipped };
}

/** Filters out records that a reconnected stream sends again. */
export class DuplicateFilter {
  readonly #last = new Map<number, bigint>();

  isNew({ partition, offset }: RecordView): boolean {
    const last = this.#last.get(partition);
    if (last !== undefined && BigInt(offset) <= last) return false;
    this.#last.set(partition, BigInt(offset));
    return true;
  }
}
