import type { SegmentInfo } from "@chronik/wal";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { expiredPart, type Retention } from "./retention.ts";

const FOREVER: Retention = { ageMs: Number.POSITIVE_INFINITY, sizeBytes: Number.POSITIVE_INFINITY };
const NOW_MS = 1000;
const olderThan = (ageMs: number) => (records: { maxTimestamp: number }) => NOW_MS - records.maxTimestamp > ageMs;

/** Segments of ten offsets with the given maximum timestamps, 100 bytes each by default. */
function log(timestamps: readonly number[], { highWatermark = Number.POSITIVE_INFINITY, sizes = [] as number[] } = {}) {
  const segments = timestamps.map((maxTimestamp, index): SegmentInfo => {
    return { baseOffset: index * 10, endOffset: index * 10 + 10, sizeBytes: sizes[index] ?? 100, maxTimestamp };
  });
  return { segments, highWatermark };
}

describe("retention by time", () => {
  const expired = (...args: Parameters<typeof log>) => expiredPart(log(...args), FOREVER, olderThan(100)).endOffset;

  it("deletes segments whose latest record is too old, up to the first that is not", () => {
    expect(expired([800, 899, 900, 800])).toBe(20);
    expect(expired([900])).toBe(0);
    expect(expired([])).toBe(0);
  });

  it("deletes the active segment once all of it is old", () => expect(expired([800, 850])).toBe(20));

  it("keeps what is not committed, however old", () => {
    expect(expired([1, 2, 3], { highWatermark: 29 })).toBe(20);
    expect(expired([1, 2, 3], { highWatermark: 9 })).toBe(0);
  });

  it("reports what the size alone deletes", () => {
    const retention = { sizeBytes: 250 };
    const nothingOld = expiredPart(log([1, 1, 1, 1]), retention, () => false);
    expect(nothingOld).toEqual({ endOffset: 10, surplusEndOffset: 10 });
    expect(expiredPart(log([1, 1, 1, 1]), retention, () => true)).toEqual({ endOffset: 40, surplusEndOffset: 10 });
  });
});

describe("retention by size", () => {
  const surplus = (sizeBytes: number, ...args: Parameters<typeof log>) =>
    expiredPart(log(...args), { sizeBytes }, () => false).endOffset;

  it("keeps at least retention.bytes", () => {
    expect(surplus(250, [1, 1, 1, 1])).toBe(10);
    expect(surplus(200, [1, 1, 1, 1])).toBe(20);
    expect(surplus(1000, [1, 1, 1, 1])).toBe(0);
    expect(surplus(0, [1, 1])).toBe(20);
  });

  it("keeps what is not committed", () => expect(surplus(0, [1, 1], { highWatermark: 15 })).toBe(10));
});

it("both together match Kafka's rules applied in sequence", () => {
  const segment = fc.record({
    timestamp: fc.constantFrom(100, 800, 899, 900, 999),
    size: fc.integer({ min: 1, max: 9 }),
  });
  const drawn = fc.record({
    segments: fc.array(segment, { maxLength: 8 }),
    highWatermark: fc.nat(80),
    ageMs: fc.constantFrom(100, 500, Number.POSITIVE_INFINITY),
    sizeBytes: fc.constantFrom(0, 7, 20, Number.POSITIVE_INFINITY),
  });
  fc.assert(
    fc.property(drawn, ({ segments, highWatermark, ageMs, sizeBytes }) => {
      const timestamps = segments.map(({ timestamp }) => timestamp);
      const given = log(timestamps, { highWatermark, sizes: segments.map(({ size }) => size) });
      let left = given.segments.slice();
      const deleteWhile = (isDeletable: (segment: SegmentInfo) => boolean) => {
        while (left.length > 0 && left[0]!.endOffset <= highWatermark && isDeletable(left[0]!)) left = left.slice(1);
      };
      const size = () => left.reduce((sum, each) => sum + each.sizeBytes, 0);
      deleteWhile((each) => size() - each.sizeBytes >= sizeBytes);
      deleteWhile(({ maxTimestamp }) => NOW_MS - maxTimestamp > ageMs);
      const expected = given.segments[given.segments.length - left.length - 1]?.endOffset ?? 0;
      expect(expiredPart(given, { sizeBytes }, olderThan(ageMs)).endOffset).toBe(expected);
    }),
  );
});
