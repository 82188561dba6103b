import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { archive } from "../../test/archive-batch.ts";
import { concatenated, framing, makeBatch } from "../../test/kafka-batch.ts";
import { WalFixture } from "../../test/wal-fixture.ts";
import { WAL_DIRECTORY } from "../../test/wal-rig.ts";
import { WindowReader } from "../journal/window-reader.ts";
import { type SegmentLimits, SegmentWalk, type WalkEvents } from "./segment-walk.ts";

const BATCH_BYTES = 1000;
const MAGIC_AT = 16;
const NO_CHECKPOINT: SegmentLimits = {
  checkpointedOffset: Number.POSITIVE_INFINITY,
  checkpointedBytes: null,
  hasTail: true,
};

const batchAt = (baseOffset: number) =>
  makeBatch({ baseOffset, payloadBytes: BATCH_BYTES - framing.headerBytes, fill: 97 });
const batches = (from: number, count: number) => Array.from({ length: count }, (_, index) => batchAt(from + index));

function checkpointOf(count: number): SegmentLimits {
  return { checkpointedOffset: count, checkpointedBytes: count * BATCH_BYTES, hasTail: true };
}

function walk(bytes: Uint8Array, limits: SegmentLimits) {
  const { disk } = new WalFixture();
  const path = `${WAL_DIRECTORY}/segment`;
  disk.place(path, bytes);
  const file = disk.open(path, "read");
  const read = vi.spyOn(file, "read");
  const intactOffsets: number[] = [];
  const corruptPositions: number[] = [];
  const events: WalkEvents = {
    batch: (_position, frame, { intact }) => intact && intactOffsets.push(frame.baseOffset),
    corruption: (position) => corruptPositions.push(position),
    note() {},
    reached() {},
  };
  const reader = new WindowReader(file, 64 * 1024);
  new SegmentWalk({ file, reader, framing, limits, events, epochOf: () => null }, 0).walk();
  const bytesRead = read.mock.calls.reduce((sum, [target]) => sum + target.length, 0);
  read.mockRestore();
  return { intactOffsets, corruptPositions, bytesRead };
}

test("a torn tail does not hide the corrupt header of a batch that holds a batch", () => {
  const bytes = concatenated([batchAt(0), archive(1, [batchAt(5).bytes], 1), ...batches(2, 4)]);
  bytes[BATCH_BYTES + MAGIC_AT]! ^= 1;
  const found = walk(bytes.subarray(0, -50), NO_CHECKPOINT);
  expect(found).toMatchObject({ corruptPositions: [BATCH_BYTES], intactOffsets: [0, 2, 3, 4] });
});

test("a torn tail does not hide two adjacent corrupt headers", () => {
  const bytes = concatenated(batches(0, 6));
  bytes[BATCH_BYTES + MAGIC_AT]! ^= 1;
  bytes[2 * BATCH_BYTES + 4]! ^= 1;
  const found = walk(bytes.subarray(0, -50), NO_CHECKPOINT);
  expect(found).toMatchObject({ corruptPositions: [BATCH_BYTES], intactOffsets: [0, 3, 4] });
});

test("corruption before an intact batch is always reported", () => {
  // Only the checkpoint's epochs can expose a change to the leader epoch, in bytes 12 to 15.
  const at = fc.oneof(fc.nat(11), fc.integer({ min: MAGIC_AT, max: 26 }), fc.integer({ min: 27, max: 200 }));
  const spec = fc.record({
    nestedOffsets: fc.array(fc.nat(15), { maxLength: 2 }),
    fault: fc.option(fc.oneof(fc.constant("zeroed" as const), fc.record({ at, bit: fc.nat(7) })), { freq: 2 }),
  });
  const torn = fc.option(fc.nat(BATCH_BYTES - 1));
  const property = fc.property(fc.array(spec, { minLength: 3 }), torn, fc.boolean(), (specs, tornBytes, isBare) => {
    const firstCorrupt = specs.findIndex(({ fault }) => fault !== null);
    fc.pre(firstCorrupt >= 0 && specs.slice(firstCorrupt).some(({ fault }) => fault === null));
    const written = specs.map(({ nestedOffsets, fault }, offset) => {
      const nested = nestedOffsets.map((baseOffset) => makeBatch({ baseOffset }).bytes);
      const batch = archive(1, [...nested, new Uint8Array(150)], offset);
      if (fault === "zeroed") batch.bytes.fill(0, 0, framing.headerBytes);
      else if (fault !== null) batch.bytes[fault.at]! ^= 1 << fault.bit;
      return batch;
    });
    const tail = { bytes: batchAt(specs.length).bytes.subarray(0, tornBytes ?? 0) };
    const checkpoint = { ...checkpointOf(specs.length), checkpointedBytes: concatenated(written).length };
    const { corruptPositions } = walk(concatenated([...written, tail]), isBare ? NO_CHECKPOINT : checkpoint);
    expect(corruptPositions[0]).toBe(concatenated(written.slice(0, firstCorrupt)).length);
  });
  fc.assert(property, { numRuns: 300 });
});

test("lists a checkpointed batch between two corrupt headers", () => {
  const bytes = concatenated(batches(0, 6));
  const corruptPositions = [BATCH_BYTES, 3 * BATCH_BYTES];
  for (const position of corruptPositions) bytes[position + MAGIC_AT]! ^= 1;
  expect(walk(bytes, checkpointOf(6))).toMatchObject({ corruptPositions, intactOffsets: [0, 2, 4, 5] });
});

test.for([false, true])("reads grow linearly with scattered corruption (bare: %s)", (isBare) => {
  const bytesReadWith = (places: number) => {
    const count = 20 * places;
    const bytes = concatenated(batches(0, count));
    for (let at = 10 * BATCH_BYTES; at < bytes.length; at += 20 * BATCH_BYTES) bytes.fill(0, at, at + 512);
    const found = walk(bytes, isBare ? NO_CHECKPOINT : checkpointOf(count));
    expect(found.corruptPositions).toHaveLength(places);
    expect(found.intactOffsets).toHaveLength(count - places);
    return found.bytesRead;
  };
  expect(bytesReadWith(80)).toBeLessThan(5 * bytesReadWith(20));
});
