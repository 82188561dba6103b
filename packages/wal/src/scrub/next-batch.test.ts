import { expect, it } from "vitest";
import { archive } from "../../test/archive-batch.ts";
import { concatenated, framing, makeBatch } from "../../test/kafka-batch.ts";
import { runSync } from "../tasks/index.ts";
import { nextIntactBatch } from "./next-batch.ts";

const HEADER_BYTES = 61;
const LENGTH_AT = 8;

const batches = (from: number, count: number) =>
  Array.from({ length: count }, (_, index) => makeBatch({ baseOffset: from + index }));

function afterFirstBatch(bytes: Uint8Array, endOffset: number) {
  const reader = {
    sizeBytes: bytes.length,
    // biome-ignore lint/correctness/useYield: a synchronous read has no steps.
    *read(position: number, length: number) {
      return bytes.subarray(position, position + length);
    },
  };
  const segment = { reader, framing, endOffset, isIntact: framing.verify };
  return runSync(nextIntactBatch(segment, { offset: 0, position: 0 }));
}

it.for([
  { records: 1, following: 5 },
  { records: 3, following: 1 },
  { records: 50, following: 5 },
  { records: 50, following: 0 },
])("skips the batches inside $records records, with $following batches after them", ({ records, following }) => {
  const outer = archive(records, [concatenated(batches(0, 4)), concatenated(batches(2, 3))]);
  for (let bit = 0; bit < 8 * HEADER_BYTES; bit++) {
    const bytes = concatenated([outer, ...batches(records, following)]).slice();
    bytes[bit >> 3]! ^= 1 << (bit & 7);
    const next = { offset: records, position: outer.bytes.length };
    expect(afterFirstBatch(bytes, records + following), `bit ${bit}`).toEqual(next);
  }
});

it("skips them by their offsets if the checksum is lost too", () => {
  const outer = archive(1, [concatenated(batches(0, 4))]);
  const bytes = concatenated([outer, ...batches(1, 5)]).fill(0, 0, HEADER_BYTES);
  expect(afterFirstBatch(bytes, 6)).toEqual({ offset: 1, position: outer.bytes.length });
});

it("keeps the batches between two corrupt places", () => {
  const size = batches(0, 1)[0]!.bytes.length;
  for (let bit = 0; bit < 8 * HEADER_BYTES; bit++) {
    const bytes = concatenated(batches(0, 8)).fill(0, LENGTH_AT, HEADER_BYTES);
    bytes[4 * size + (bit >> 3)]! ^= 1 << (bit & 7);
    expect(afterFirstBatch(bytes, 8), `bit ${bit}`).toEqual({ offset: 1, position: size });
  }
});

it.for([0, 2])("skips any number of runs, whose offsets are %i apart", (step) => {
  const outer = archive(
    200,
    Array.from({ length: 50 }, (_, index) => concatenated(batches(1 + 2 * step * index, 2))),
  );
  const bytes = concatenated([outer, ...batches(200, 3)]);
  bytes[LENGTH_AT + 3]! ^= 16;
  expect(afterFirstBatch(bytes, 203)).toEqual({ offset: 200, position: outer.bytes.length });
});

it("never prefers the batches inside a later corrupt batch", () => {
  const [before, outer] = [concatenated(batches(0, 6)), archive(1, [concatenated(batches(0, 4))], 6)];
  const bytes = concatenated([{ bytes: before }, outer, ...batches(7, 3)]).fill(0, 0, HEADER_BYTES);
  bytes[before.length + LENGTH_AT + 3]! ^= 16;
  expect(afterFirstBatch(bytes, 10)).toEqual({ offset: 1, position: before.length / 6 });
  // Without either checksum, nothing tells which of the two runs is real.
  bytes.fill(0, before.length, before.length + HEADER_BYTES);
  expect(afterFirstBatch(bytes, 10)).toEqual({ offset: 7, position: before.length + outer.bytes.length });
});

it("does not follow a corrupt length that ends exactly at a batch inside a record", () => {
  const nested = concatenated(batches(1, 2));
  const outer = archive(1, [nested, new Uint8Array(256 - nested.length - 6)]);
  const bytes = concatenated([outer, ...batches(1, 5)]);
  bytes[LENGTH_AT + 2]! ^= 1;
  expect(framing.frame(bytes, 0)!.sizeBytes).toBe(HEADER_BYTES);
  expect(afterFirstBatch(bytes, 6)).toEqual({ offset: 1, position: outer.bytes.length });
});

it.for([0, 1, 3])("keeps one batch between two corrupt headers, and none of %i inside the first", (nested) => {
  const outer = archive(10, [concatenated(batches(1, nested))]);
  const before = concatenated([outer, ...batches(10, 1)]);
  for (let bit = 0; bit < 8 * HEADER_BYTES; bit++) {
    const bytes = concatenated([{ bytes: before }, ...batches(11, 4)]);
    bytes.fill(0, before.length, before.length + HEADER_BYTES);
    bytes[bit >> 3]! ^= 1 << (bit & 7);
    expect(afterFirstBatch(bytes, 15), `bit ${bit}`).toEqual({ offset: 10, position: outer.bytes.length });
  }
});

it("skips a batch that has neither a successor nor a proven start", () => {
  const outer = archive(10, [concatenated(batches(1, 1))]);
  const bytes = concatenated([outer, ...batches(10, 2)]).fill(0, 0, HEADER_BYTES);
  expect(afterFirstBatch(bytes, 12)).toEqual({ offset: 10, position: outer.bytes.length });
});
