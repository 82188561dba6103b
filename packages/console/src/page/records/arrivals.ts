import type { RecordView } from "../../api.ts";

/** Maximum number of live rows kept. */
export const ARRIVALS_MAX = 1000;

/** Stands for records that the list omits at this point. */
export interface Gap {
  readonly skipped: number;
}

export type Row = RecordView | Gap;

/** The live rows received since the list was loaded, newest first. Plain data. */
export interface Arrivals {
  readonly shown: readonly Row[];
  /** Buffered while the list is paused. */
  readonly waiting: readonly Row[];
}

export const NO_ARRIVALS: Arrivals = { shown: [], waiting: [] };

export function isRecord(row: Row): row is RecordView {
  return !("skipped" in row);
}

/** Returns the number of records that the rows show or stand for. */
export function countRecords(rows: readonly Row[]): number {
  return rows.reduce((total, row) => total + (isRecord(row) ? 1 : row.skipped), 0);
}

/** @param rows In arrival order. */
export function arrive({ shown, waiting }: Arrivals, rows: readonly Row[]): Arrivals {
  return { shown, waiting: limit([...rows.toReversed(), ...waiting]) };
}

export function showWaiting({ shown, waiting }: Arrivals): Arrivals {
  return { shown: limit([...waiting, ...shown]), waiting: [] };
}

/** Replaces the oldest rows with a gap, and joins the gaps that touch. */
function limit(rows: readonly Row[]): Row[] {
  const kept: Row[] = [];
  for (const row of rows) {
    const last = kept.at(-1);
    if (isRecord(row) && kept.length < ARRIVALS_MAX) kept.push(row);
    else kept.push({ skipped: countRecords(last === undefined || isRecord(last) ? [row] : [kept.pop()!, row]) });
  }
  return kept;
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
