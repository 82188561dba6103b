import { countOffsets, type OffsetGap } from "@chronik/kafka-protocol/internal";
import { DELIVERY_STATES, type DeadLetters, type DeliveryState, type StateBatch } from "../ports.ts";

/** Consecutive offsets, both ends included, whose records have the same state. */
export interface RecordRange {
  firstOffset: number;
  lastOffset: number;
  deliveryState: DeliveryState;
  deliveryCount: number;
  /** The holder of the lock while the records are acquired. */
  owner: string | null;
  /** When the lock or the release backoff ends, in monotonic time; 0 if there is neither. */
  untilMs: number;
  /** Set while the records are being archived, unless the state was loaded from the share coordinator. */
  cause: DeadLetters["cause"] | null;
  /** Whether the share coordinator has the last change that must be stored. */
  storage: "stored" | "writing" | "dirty";
}

export function isComplete({ deliveryState }: Pick<StateBatch, "deliveryState">): boolean {
  return deliveryState === DELIVERY_STATES.acknowledged || deliveryState === DELIVERY_STATES.archived;
}

export function sizeOf({ firstOffset, lastOffset }: Pick<StateBatch, "firstOffset" | "lastOffset">): number {
  return lastOffset - firstOffset + 1;
}

/**
 * The state of every offset from the start offset on.
 *
 * Invariants:
 * - The ranges cover `[startOffset, endOffset)` in order and without gaps. Later offsets have not been delivered.
 * - Adjacent ranges differ, and the first one is not complete.
 * - No operation takes time or memory in proportion to the number of offsets.
 */
export class RecordRanges {
  readonly #ranges: RecordRange[] = [];
  #startOffset: number;
  #completeCount = 0;

  /** @param batches Ascending and disjoint. They may have gaps, and may begin before the start offset. */
  constructor(startOffset: number, batches: readonly StateBatch[]) {
    this.#startOffset = startOffset;
    for (const { firstOffset, lastOffset, deliveryState, deliveryCount } of batches) {
      this.update(firstOffset, lastOffset, (range) => {
        range.deliveryState = deliveryState === DELIVERY_STATES.acquired ? DELIVERY_STATES.available : deliveryState;
        range.deliveryCount = deliveryCount;
      });
    }
  }

  get startOffset(): number {
    return this.#startOffset;
  }

  get endOffset(): number {
    return (this.#ranges.at(-1)?.lastOffset ?? this.#startOffset - 1) + 1;
  }

  /** Number of complete offsets after the start offset. */
  get completeCount(): number {
    return this.#completeCount;
  }

  get all(): readonly Readonly<RecordRange>[] {
    return this.#ranges;
  }

  /** Returns the index in {@link all} of the first range that ends at or after the offset. */
  indexOf(offset: number): number {
    let low = 0;
    for (let high = this.#ranges.length; low < high;) {
      const middle = (low + high) >>> 1;
      if (this.#ranges[middle]!.lastOffset < offset) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Applies `change` to each range of the given offsets. Offsets before the start offset are ignored. */
  update(firstOffset: number, lastOffset: number, change: (range: RecordRange) => void): void {
    if (lastOffset < Math.max(firstOffset, this.#startOffset)) return;
    const { endOffset } = this;
    if (lastOffset >= endOffset) this.#ranges.push(undelivered(endOffset, lastOffset));
    const from = this.#splitAt(firstOffset);
    const to = this.#splitAt(lastOffset + 1);
    for (let index = from; index < to; index++) {
      const range = this.#ranges[index]!;
      if (isComplete(range)) this.#completeCount -= sizeOf(range);
      change(range);
      if (isComplete(range)) this.#completeCount += sizeOf(range);
    }
    this.#merge(Math.max(0, from - 1), Math.min(to + 1, this.#ranges.length));
    while (this.#ranges.length > 0 && isComplete(this.#ranges[0]!)) {
      const first = this.#ranges.shift()!;
      this.#startOffset = first.lastOffset + 1;
      this.#completeCount -= sizeOf(first);
    }
  }

  updateAll(change: (range: RecordRange) => void): void {
    this.update(this.#startOffset, this.endOffset - 1, change);
  }

  /** Makes a range begin at the offset, and returns its index. */
  #splitAt(offset: number): number {
    const index = this.indexOf(offset);
    const range = this.#ranges[index];
    if (range === undefined || range.firstOffset >= offset) return index;
    this.#ranges.splice(index + 1, 0, { ...range, firstOffset: offset });
    range.lastOffset = offset - 1;
    return index + 1;
  }

  #merge(from: number, to: number): void {
    const ranges = this.#ranges;
    let kept = from;
    for (let index = from + 1; index < to; index++) {
      const range = ranges[index]!;
      if (hasSameState(ranges[kept]!, range)) ranges[kept]!.lastOffset = range.lastOffset;
      else ranges[++kept] = range;
    }
    if (kept + 1 < to) ranges.splice(kept + 1, to - kept - 1);
  }
}

function undelivered(firstOffset: number, lastOffset: number): RecordRange {
  return {
    firstOffset,
    lastOffset,
    deliveryState: DELIVERY_STATES.available,
    deliveryCount: 0,
    owner: null,
    untilMs: 0,
    cause: null,
    storage: "stored",
  };
}

function hasSameState(a: RecordRange, b: RecordRange): boolean {
  return (
    a.deliveryState === b.deliveryState &&
    a.deliveryCount === b.deliveryCount &&
    a.owner === b.owner &&
    a.untilMs === b.untilMs &&
    a.cause === b.cause &&
    a.storage === b.storage
  );
}

/** Returns the `deliveryCompleteCount` of the ranges before an offset. Like the lag, it leaves out the gaps. */
export function countComplete(
  ranges: readonly StateBatch[],
  gaps: readonly OffsetGap[] | undefined,
  endOffset: number = Number.POSITIVE_INFINITY,
): number {
  return ranges
    .filter(isComplete)
    .reduce((sum, range) => sum + countOffsets(gaps, range.firstOffset, Math.min(range.lastOffset + 1, endOffset)), 0);
}
