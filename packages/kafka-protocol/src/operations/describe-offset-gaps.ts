import { array, int16, int32, int64, string } from "../schema/field.ts";
import { defineOperation } from "./operation.ts";

/** Offsets that a restore has skipped, because clients may know them from records that it has not restored. */
export interface OffsetGap {
  readonly firstOffset: number;
  /** Exclusive. */
  readonly endOffset: number;
}

/** Returns the offset gaps of topics, in ascending order for each partition, so that they do not count as lag. */
export const describeOffsetGaps = defineOperation({
  key: 20_016,
  name: "DescribeOffsetGaps",
  versions: "0",
  request: {
    topics: array({ of: { name: string() } }),
  },
  response: {
    throttleTimeMs: int32(),
    topics: array({
      of: {
        name: string(),
        errorCode: int16(),
        gaps: array({ of: { partition: int32(), firstOffset: int64(), endOffset: int64() } }),
      },
    }),
  },
});

/** Returns the parts of a range that are outside the gaps, which must be in ascending order. */
export function outsideGaps(
  gaps: readonly OffsetGap[] | undefined,
  firstOffset: number,
  endOffset: number,
): OffsetGap[] {
  const parts: OffsetGap[] = [];
  let offset = firstOffset;
  for (const gap of gaps ?? []) {
    if (gap.firstOffset === gap.endOffset || gap.firstOffset >= endOffset) continue;
    if (gap.firstOffset > offset) parts.push({ firstOffset: offset, endOffset: gap.firstOffset });
    offset = Math.max(offset, gap.endOffset);
  }
  return offset < endOffset ? [...parts, { firstOffset: offset, endOffset }] : parts;
}

/** Returns the number of offsets of a range that are outside the gaps, or 0 if the range is reversed. */
export function countOffsets(gaps: readonly OffsetGap[] | undefined, firstOffset: number, endOffset: number): number {
  return outsideGaps(gaps, firstOffset, endOffset).reduce((sum, part) => sum + part.endOffset - part.firstOffset, 0);
}

/** Returns the offset that is `count` offsets before another, without counting the gaps. It is at least 0. */
export function offsetBefore(gaps: readonly OffsetGap[] | undefined, offset: number, count: number): number {
  let left = count;
  for (const { firstOffset, endOffset } of outsideGaps(gaps, 0, offset).toReversed()) {
    if (endOffset - firstOffset >= left) return endOffset - left;
    left -= endOffset - firstOffset;
  }
  return 0;
}
