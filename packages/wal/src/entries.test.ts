import * as fc from "fast-check";
import { expect, test } from "vitest";
import { entriesIn, entryBatch, entryFraming } from "./entries.ts";

const entry = fc.record({
  offset: fc.nat({ max: Number.MAX_SAFE_INTEGER - 1 }),
  bytes: fc.uint8Array({ maxLength: 50 }),
  timestampMs: fc.integer({ min: -1, max: 2 ** 50 }),
  leaderEpoch: fc.nat({ max: 2 ** 31 - 1 }),
});

test("entries round-trip, and a flipped bit is detected", () => {
  fc.assert(
    fc.property(fc.array(entry, { minLength: 1, maxLength: 5 }), fc.nat(), (entries, at) => {
      const batches = entries.map(entryBatch);
      const read = [...entriesIn(Buffer.concat(batches.map(({ bytes }) => bytes)))];
      expect(read.map((each) => ({ ...each, bytes: Uint8Array.from(each.bytes) }))).toEqual(
        entries.map(({ offset, bytes, timestampMs }) => ({ offset, timestampMs, bytes })),
      );
      const { bytes, ...header } = batches[0]!;
      expect(entryFraming.frame(bytes, 0)).toEqual({ ...header, sizeBytes: bytes.length });
      expect(entryFraming.verify(bytes)).toBe(true);
      const bit = at % (8 * (bytes.length - 4));
      bytes[4 + (bit >> 3)]! ^= 1 << (bit & 7);
      expect(entryFraming.verify(bytes)).toBe(false);
    }),
  );
});

test.each([Uint8Array, Buffer])("a small entry does not keep its read buffer alive (%#)", (type) => {
  const sizes = [0, 100, 100_000];
  const batches = Buffer.concat(sizes.map((size, offset) => entryBatch({ offset, bytes: new Uint8Array(size) }).bytes));
  const read = type === Buffer ? batches : new Uint8Array(batches);
  const [empty, small, large] = Array.from(entriesIn(read), ({ bytes }) => bytes);
  expect([empty!.buffer.byteLength, small!.buffer.byteLength]).toEqual([0, 100]);
  expect(small).toBeInstanceOf(type);
  expect(large!.buffer).toBe(read.buffer);
});

test("an entry is rejected if the offset after it is not a safe integer", () => {
  const last = { offset: Number.MAX_SAFE_INTEGER - 1, bytes: new Uint8Array(0), timestampMs: 0, leaderEpoch: 0 };
  expect([...entriesIn(entryBatch(last).bytes)].map(({ offset }) => offset)).toEqual([last.offset]);
  expect(() => entryBatch({ ...last, offset: last.offset + 1 })).toThrow("offset must be an integer from 0 to");
});

test("invalid bytes are not parsed as an entry", () => {
  expect(entryFraming.frame(new Uint8Array(100), 0)).toBeNull();
  expect(entryFraming.frame(new Uint8Array(10).fill(255), 0)).toBeNull();
  expect(entryFraming.frame(new Uint8Array(100).fill(255), 0)).toBeNull();
  expect(() => [...entriesIn(new Uint8Array(100))]).toThrow("no entry at byte 0");
});
