import * as fc from "fast-check";
import { describe, expect, test, vi } from "vitest";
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
  const intactPositions: number[] = [];
  const corruptPositions: number[] = [];
  const events: WalkEvents = {
    batch(position, frame, { intact }) {
      if (!intact) return;
      intactOffsets.push(frame.baseOffset);
      intactPositions.push(position);
    },
    corruption: (position) => corruptPositions.push(position),
    note() {},
    reached() {},
  };
  const reader = new WindowReader(file, 64 * 1024);
  new SegmentWalk({ file, reader, framing, limits, events, epochOf: () => null }, 0).walk();
  const bytesRead = read.mock.calls.reduce((sum, [target]) => sum + target.length, 0);
  read.mockRestore();
  return { intactOffsets, intactPositions, corruptPositions, bytesRead };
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

test("corruption before an intact batch is always reported, and the intact batches are listed", () => {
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
    const found = walk(concatenated([...written, tail]), isBare ? NO_CHECKPOINT : checkpoint);
    const positions = written.map((_, index) => concatenated(written.slice(0, index)).length);
    expect(found.corruptPositions[0]).toBe(positions[firstCorrupt]);
    // A corrupt base offset can continue from the corrupt last offset of the batch before it. The two then confirm each
    // other, and outweigh intact batches. A last offset is the base offset plus the delta in bytes 23 to 26.
    const flips = specs.map(({ fault }) => (fault === null || fault === "zeroed" ? Number.NaN : fault.at));
    if (flips.some((at, index) => (at < 8 || (at >= 23 && at <= 26)) && flips[index + 1]! < 8)) return;
    const intact = positions.filter((_, index) => specs[index]!.fault === null);
    expect(found.intactPositions.filter((position) => intact.includes(position))).toEqual(intact);
  });
  fc.assert(property, { numRuns: 300 });
});

test("does not follow a corrupt length beyond the checkpointed bytes", () => {
  const bytes = concatenated(batches(0, 6));
  new DataView(bytes.buffer, bytes.byteOffset).setInt32(8, bytes.length - 12);
  bytes.fill(0, BATCH_BYTES, BATCH_BYTES + framing.headerBytes);
  expect(walk(bytes, checkpointOf(5)).intactOffsets).toEqual([2, 3, 4, 5]);
});

test.for([false, true])("does not follow a corrupt length to the end of the segment (bare: %s)", (isBare) => {
  const last = makeBatch({ baseOffset: 2, payloadBytes: 2048 - BATCH_BYTES - framing.headerBytes, fill: 97 });
  const bytes = concatenated([...batches(0, 2), last]);
  // Adds 2,048 to the first length. The zeroed header cannot confirm the real one.
  bytes[10]! ^= 8;
  bytes.fill(0, BATCH_BYTES, BATCH_BYTES + framing.headerBytes);
  const limits = isBare ? NO_CHECKPOINT : { ...checkpointOf(3), checkpointedBytes: bytes.length };
  expect(walk(bytes, limits).intactOffsets).toEqual([2]);
});

test("lists a checkpointed batch between two corrupt headers", () => {
  const bytes = concatenated(batches(0, 6));
  const corruptPositions = [BATCH_BYTES, 3 * BATCH_BYTES];
  for (const position of corruptPositions) bytes[position + MAGIC_AT]! ^= 1;
  expect(walk(bytes, checkpointOf(6))).toMatchObject({ corruptPositions, intactOffsets: [0, 2, 4, 5] });
});

describe.for([false, true])("after a zeroed header (bare: %s)", (isBare) => {
  const COUNT = 30;
  const allExcept = (...lost: number[]) => [...Array(COUNT).keys()].filter((offset) => !lost.includes(offset));

  function listed(written: readonly { bytes: Uint8Array }[], zeroed: readonly number[], missingBytes = 0): number[] {
    for (const index of zeroed) written[index]!.bytes.fill(0, 0, framing.headerBytes);
    const bytes = concatenated(written);
    const limits = isBare ? NO_CHECKPOINT : { ...checkpointOf(COUNT), checkpointedBytes: bytes.length };
    return walk(bytes.subarray(0, bytes.length - missingBytes), limits).intactOffsets;
  }

  test("a later, lowered base offset hides no other batch", () => {
    const written = batches(0, COUNT);
    written[21] = batchAt(5);
    expect(listed(written, [1, 20])).toEqual(allExcept(1, 20, 21));
  });

  test("a batch inside a later corrupt batch hides no other batch", () => {
    const written = batches(0, COUNT);
    written[20] = archive(1, [batchAt(5).bytes], 20);
    expect(listed(written, [1, 20])).toEqual(allExcept(1, 20));
  });

  test("a batch inside a torn batch hides no other batch", () => {
    const written = [...batches(0, 29), archive(1, [batchAt(5).bytes, new Uint8Array(99)], 29)];
    expect(listed(written, [1], 50)).toEqual(allExcept(1, 29));
  });

  test("single batches between zeroed headers are listed", () => {
    const odd = allExcept().filter((offset) => offset % 2 === 1);
    expect(listed(batches(0, COUNT), odd)).toEqual(allExcept(...odd));
  });

  test("batches inside its records are listed only if the end of the segment does not refute them", () => {
    const written = batches(0, COUNT);
    written[1] = archive(1, [concatenated(batches(20, 2))], 1);
    expect(listed(written, [1])).toEqual(allExcept(1));
    expect(listed(written, [1], 50)).toEqual([0, 20, 21, ...allExcept(0, 1, 29)]);
  });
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

test("lists the batches between a corrupt header and an unreadable sector before it fails", () => {
  const { disk } = new WalFixture();
  const path = `${WAL_DIRECTORY}/segment`;
  disk.place(path, concatenated(batches(0, 300)).fill(0, 0, framing.headerBytes));
  const file = disk.open(path, "read");
  const read = file.read.bind(file);
  vi.spyOn(file, "read").mockImplementation((target, position) => {
    if (position + target.length > 200 * BATCH_BYTES) throw Object.assign(new Error("unreadable"), { code: "EIO" });
    return read(target, position);
  });
  const events = { batch: vi.fn(), corruption() {}, note() {}, reached() {} };
  const reader = new WindowReader(file, BATCH_BYTES);
  const init = { file, reader, framing, limits: checkpointOf(300), events, epochOf: () => null };
  expect(() => new SegmentWalk(init, 0).walk()).toThrow("unreadable");
  expect(events.batch).toHaveBeenCalledTimes(199);
});
