import zlib from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { decompressZstd } from "./decompress-zstd.ts";
import { zstdFrames } from "./frames.ts";

const MAGIC = [0x28, 0xb5, 0x2f, 0xfd];
/** A frame with a window of 1 KiB and the content "a". */
const FRAME = Uint8Array.of(...MAGIC, 0, 0, 0x09, 0, 0, 0x61);
const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

/** Returns a function that lists the window and the chunk size that each call of the decoder has allocated. */
function watchAllocations(): () => number[] {
  const spy = vi.spyOn(zlib, "zstdDecompressSync");
  onTestFinished(() => spy.mockRestore());
  return () =>
    spy.mock.calls.flatMap(([input, options]) => [zstdFrames(input as Buffer)[0]!.windowBytes, options!.chunkSize!]);
}

it.each([true, false])("allocates no window above the limit (strict: %s)", (isStrict) => {
  const allocations = watchAllocations();
  const repeated = [0x02, 0x00, 0x10, 0x61];
  // A window of 128 MiB, and 8 MiB of output.
  const frame = Uint8Array.from([...MAGIC, 0, 0x88, ...Array(64).fill(repeated).flat(), 1, 0, 0]);
  expect(() => decompressZstd(frame, 5 * 2 ** 20, isStrict)).toThrow(RangeError);
  expect(Math.max(...allocations())).toBe(5 * 2 ** 20);
});

it("allocates nothing for a size that a frame only claims", () => {
  const allocations = watchAllocations();
  const brokenBlock = [0x14, 0, 0, 0xff, 0xff];
  const blocks = [...Array.from({ length: 1000 }, () => brokenBlock).flat(), 1, 0, 0];
  for (const header of [
    [0, 0x58],
    [0x80, 0x58, 0, 0, 0, 7],
  ]) {
    expect(() => decompressZstd(Uint8Array.from([...MAGIC, ...header, ...blocks]), 2 ** 28, true)).toThrow("corrupt");
  }
  // The frames declare a window of 2 MiB.
  expect(Math.max(...allocations())).toBe(2 * 2 ** 20);
});

it("accepts an output longer than the window, but no match that a streaming decoder has forgotten", () => {
  const stored = (byte: number): number[] => [0, 0x20, 0, ...new Array<number>(1024).fill(byte)];
  const start = [...MAGIC, 0, 0, ...[1, 2, 3, 4, 5, 6, 7, 8].flatMap(stored)];
  /** Ends with a block of one match of three bytes, whose offset is 2^bits − 3. */
  const frame = (bits: number): Uint8Array => {
    return Uint8Array.from([...start, 0x45, 0, 0, 0, 1, 0x54, 0, bits, 0, 0, 1 << (bits - 8)]);
  };
  expect([...decompressZstd(frame(9), 10_000, true).subarray(-3)]).toEqual([8, 8, 8]);
  expect([...decompressZstd(frame(13), 10_000, false).subarray(-3)]).toEqual([1, 1, 1]);
  expect(() => decompressZstd(frame(13), 10_000, true)).toThrow("corrupt");
});

it.each([
  ["no size", [0, 0x58]],
  ["its size", [0x80, 0x58, 0x06, 0, 0x02, 0]],
])("rejects a block that expands to more than 128 KiB in a frame that declares %s", (_, header) => {
  const stored = [0x08, 0, 0, 0x61];
  /** One match of 65,539 + 65,535 bytes at offset 1. */
  const long = [0x4c, 0, 0, 0, 1, 0x54, 0, 2, 52, 0xff, 0xff, 0x04];
  const short = [0x3d, 0, 0, 0, 1, 0x54, 0, 2, 0, 0x04];
  const frame = Uint8Array.from([...MAGIC, ...header, ...stored, ...long, ...short]);
  // The skippable frame makes the input long enough for a chunk that holds the whole output.
  const padded = Buffer.concat([frame, Uint8Array.of(0x50, 0x2a, 0x4d, 0x18, 0, 0, 1, 0), Buffer.alloc(65_536)]);
  expect(() => decompressZstd(padded, 200_000, true)).toThrow("corrupt");
});

it.each([true, false])("does not copy a frame with a usual window (strict: %s)", (isStrict) => {
  const spy = vi.spyOn(zlib, "zstdDecompressSync");
  onTestFinished(() => spy.mockRestore());
  const frame = Uint8Array.of(...MAGIC, 0, 0x58, 0x09, 0, 0, 0x61);
  expect(text(decompressZstd(frame, 10, isStrict))).toBe("a");
  expect(spy.mock.calls[0]![0]).toBe(frame);
});

it("rejects an empty compressed block", () => {
  expect(() => decompressZstd(Uint8Array.of(...MAGIC, 0, 0, 5, 0, 0), 10, true)).toThrow("empty");
});

it("applies the limit to all frames together", () => {
  const read = (bytesMax: number): string => text(decompressZstd(Uint8Array.of(...FRAME, ...FRAME), bytesMax, true));
  expect(read(2)).toBe("aa");
  expect(() => read(1)).toThrow(RangeError);
});

it.each([16 * 1024, 128 * 1024 - 1, 128 * 1024, 256 * 1024])("reads on after a frame of %s bytes", (sizeBytes) => {
  const skippable = Uint8Array.of(0x50, 0x2a, 0x4d, 0x18, 1, 0, 0, 0, 9);
  const frame = zlib.zstdCompressSync(Buffer.alloc(sizeBytes));
  for (const parts of [
    [frame, FRAME],
    [skippable, frame, skippable, FRAME, skippable],
  ]) {
    expect(decompressZstd(Buffer.concat(parts), 2 ** 20, true)).toHaveLength(sizeBytes + 1);
  }
});

it("rejects an input without frames, which is still read from stored batches", () => {
  expect(() => decompressZstd(new Uint8Array(0), 10, true)).toThrow("no Zstandard frame");
  expect(decompressZstd(new Uint8Array(0), 10, false)).toHaveLength(0);
});
