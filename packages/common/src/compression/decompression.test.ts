import { createCipheriv } from "node:crypto";
import { gzipSync } from "node:zlib";
import type { CompressionCodec } from "@chronik/kafka-protocol";
import { compressFrameSync } from "lz4-napi";
import { compressSync } from "snappy";
import { describe, expect, it } from "vitest";
import { compressorFor } from "./compress.ts";
import { nodeDecompression } from "./decompression.ts";
import { RETAINED_BYTES } from "./lz4/workspace.ts";

const plain = Buffer.from("the same sentence over and over, ".repeat(100));

/** The snappy-java format: a header followed by length-prefixed blocks. */
function snappyJava(blocks: readonly Buffer[]): Buffer {
  const header = Buffer.from([0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0, 0, 0, 0, 1, 0, 0, 0, 1]);
  return Buffer.concat([
    header,
    ...blocks.flatMap((block) => {
      const compressed = compressSync(block);
      const length = Buffer.alloc(4);
      length.writeInt32BE(compressed.length);
      return [length, compressed];
    }),
  ]);
}

/** `plain`, compressed by the reference zstd at level 3. */
const zstd = Buffer.from("KLUv/WTkCzUBAOB0aGUgc2FtZSBzZW50ZW5jZSBvdmVyIGFuZCwgAgDAJMpjKZQx9FQj+A==", "base64");

function caught(work: () => void): unknown {
  try {
    return void work();
  } catch (error) {
    return error;
  }
}

const compressed: [name: string, codec: CompressionCodec, bytes: Uint8Array][] = [
  ["gzip", "gzip", gzipSync(plain)],
  ["raw snappy", "snappy", compressSync(plain)],
  ["snappy-java", "snappy", snappyJava([plain.subarray(0, 1000), plain.subarray(1000)])],
  ["lz4", "lz4", compressFrameSync(plain)],
  ["zstd", "zstd", zstd],
];

describe("nodeDecompression", () => {
  it.each(compressed)("%s", (_name, codec, bytes) => {
    expect(Buffer.from(nodeDecompression.decompress(codec, bytes, plain.length)).equals(plain)).toBe(true);
  });

  it.each(compressed)("%s: rejects output above the limit", (_name, codec, bytes) => {
    expect(() => nodeDecompression.decompress(codec, bytes, plain.length - 1)).toThrow(RangeError);
  });

  it.each(compressed)("%s: rejects garbage and truncated input", (_name, codec, bytes) => {
    for (const garbage of [Buffer.from("no such thing as this"), bytes.subarray(0, bytes.length - 3)]) {
      const error = caught(() => nodeDecompression.decompress(codec, garbage, 1_000_000));
      expect(error).toBeInstanceOf(Error);
      expect(error).not.toBeInstanceOf(RangeError);
    }
  });
});

describe.each(["gzip", "snappy", "lz4", "zstd"] as const)("round trip, %s", async (codec) => {
  const { decompress, decompressTransient } = nodeDecompression;
  const compress = compressorFor({ codec, level: 1 });
  const small = compress(plain);

  it("returns results that the caller owns, and that keep no other memory alive", () => {
    const owned = decompress(codec, small, plain.length);
    decompressTransient(codec, compress(Buffer.alloc(5000)), 5000);
    expect(plain.equals(owned)).toBe(true);
    expect(owned.buffer.byteLength).toBe(plain.length);
  });

  it("compresses a view of shared memory", () => {
    const view = new Uint8Array(new SharedArrayBuffer(plain.length + 10), 3, plain.length);
    view.set(plain);
    expect(Buffer.compare(compress(view), small)).toBe(0);
    expect(small.length).toBeLessThan(plain.length / 10);
  });

  it("repeats patterns of every short length", () => {
    const parts = Array.from({ length: 40 }, (_, index) => plain.subarray(index, 2 * index + 1));
    const bytes = Buffer.concat(
      parts.flatMap((part) => [Buffer.alloc(50, part), Buffer.alloc(700, part.toReversed())]),
    );
    expect(bytes.equals(decompressTransient(codec, compress(bytes), bytes.length))).toBe(true);
  });

  it.each(["repetitive", "incompressible"])("reads a large %s batch up to an exact limit", (kind) => {
    const large = Buffer.alloc(RETAINED_BYTES + 100_000, plain);
    const cipher = createCipheriv("aes-128-ctr", Buffer.alloc(16), Buffer.alloc(16));
    const bytes = kind === "repetitive" ? large : cipher.update(large);
    const packed = compress(bytes);
    for (const read of [decompress, decompressTransient]) {
      expect(bytes.equals(read(codec, packed, bytes.length))).toBe(true);
    }
    expect(() => decompressTransient(codec, packed, bytes.length - 1)).toThrow(RangeError);
  });
});

it.each(["gzip", "snappy", "zstd"] as const)("%s: the next call frees a transient result", async (codec) => {
  const compress = compressorFor({ codec, level: 1 });
  const read = (sizeBytes: number) =>
    nodeDecompression.decompressTransient(codec, compress(Buffer.alloc(sizeBytes)), 2 ** 25);
  const results = [100_000, 6_000_000, 100, 100].map((sizeBytes) => read(sizeBytes).buffer as ArrayBuffer);
  // The short ones may be part of the pool that all buffers share.
  expect(results.map(({ detached }) => detached)).toEqual([true, true, false, false]);
});

it("uses the replaced decompress of a copy for transient results too", () => {
  const replaced = { ...nodeDecompression, decompress: () => plain };
  expect(replaced.decompressTransient("gzip", Uint8Array.of(1), 10)).toBe(plain);
});

describe("snappy", () => {
  const read = (...bytes: number[]) => nodeDecompression.decompress("snappy", Uint8Array.from(bytes), 2 ** 28);

  it("reads literal lengths and offsets of four bytes", () => {
    expect([...read(5, 0xfc, 1, 0, 0, 0, 7, 8, 0x0b, 2, 0, 0, 0)]).toEqual([7, 8, 7, 8, 7]);
  });

  it.each([
    ["a declared size above the real one", [3, 0, 7]],
    ["a declared size that the input cannot reach", [0xff, 0xff, 0xff, 0x7f, 0, 7]],
    ["a copy from before the start", [5, 0, 7, 1, 2]],
    ["a copy with offset 0", [5, 0, 7, 1, 0]],
    ["a declared size below the real one", [1, 4, 7, 8]],
    ["a literal of 2^31 bytes", [1, 0xfc, 0xff, 0xff, 0xff, 0x7f, 0, 7]],
    ["a truncated copy", [5, 0, 97, 1]],
    ["an offset of 2^32 - 1", [2, 0, 97, 3, 0xff, 0xff, 0xff, 0xff]],
    ["a literal whose signed length leads back to its tag", [1, 0xfc, 0xfa, 0xff, 0xff, 0xff]],
    ["a literal of 2^32 bytes", [1, 0xfc, 0xff, 0xff, 0xff, 0xff, 0, 7]],
  ])("rejects %s", (_, bytes) => {
    expect(() => read(...bytes)).toThrow("corrupt");
  });
});

describe("zstd", () => {
  /** A one-byte frame that declares a window of 2^exponent bytes, or slightly more. */
  const frame = (exponent: number, fraction = 0) =>
    Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0, ((exponent - 10) << 3) | fraction, 0x09, 0, 0, 0x61);
  const text = (bytes: Uint8Array) => Buffer.from(nodeDecompression.decompress("zstd", bytes, 1000)).toString();

  it("accepts windows up to 128 MiB, and rejects larger ones before allocating", () => {
    expect(text(frame(27))).toBe("a");
    const before = process.memoryUsage().arrayBuffers;
    for (const large of [frame(27, 1), frame(30, 7), frame(41, 7)]) expect(() => text(large)).toThrow("window");
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(1_000_000);
  });

  it("accepts several frames and ignores skippable frames", () => {
    const skipped = Uint8Array.of(0x50, 0x2a, 0x4d, 0x18, 2, 0, 0, 0, 9, 9);
    expect(text(Uint8Array.of(...frame(20), ...skipped, ...frame(10)))).toBe("aa");
  });

  it.each([1, 5, 7, 9])("rejects a frame that is truncated after %s bytes", (length) => {
    expect(() => text(frame(20).subarray(0, length))).toThrow();
  });
});
