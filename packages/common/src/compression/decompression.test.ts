import { gzipSync } from "node:zlib";
import type { CompressionCodec } from "@chronik/kafka-protocol";
import { compressFrameSync } from "lz4-napi";
import { compressSync } from "snappy";
import { describe, expect, it } from "vitest";
import { nodeDecompression } from "./decompression.ts";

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
