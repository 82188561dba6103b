import { crc32c } from "@chronik/crc32c";
import { expect, it } from "vitest";
import { concatenated, framing, makeBatch } from "../../test/kafka-batch.ts";
import { nextIntactBatch } from "./next-batch.ts";

const HEADER_BYTES = 61;
const [LENGTH_AT, CRC_AT, CHECKED_FROM] = [8, 17, 21];

const batches = (from: number, count: number) =>
  Array.from({ length: count }, (_, index) => makeBatch({ baseOffset: from + index }));

/** A batch at offset 0 whose records hold runs of batches. */
function archive(records: number, runs: readonly Uint8Array[]) {
  const payload = concatenated(runs.flatMap((bytes) => [{ bytes }, { bytes: new Uint8Array(3) }]));
  const batch = makeBatch({ baseOffset: 0, records, payloadBytes: payload.length });
  batch.bytes.set(payload, HEADER_BYTES);
  new DataView(batch.bytes.buffer).setUint32(CRC_AT, crc32c(batch.bytes.subarray(CHECKED_FROM)));
  return batch;
}

function afterFirstBatch(bytes: Uint8Array, endOffset: number) {
  const reader = {
    sizeBytes: bytes.length,
    // biome-ignore lint/correctness/useYield: a synchronous read has no steps.
    *read(position: number, length: number) {
      return bytes.subarray(position, position + length);
    },
  };
  const segment = { reader, framing, endOffset, isIntact: framing.verify };
  return nextIntactBatch(segment, { offset: 0, position: 0 }).next().value;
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
