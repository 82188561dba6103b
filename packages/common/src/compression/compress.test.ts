import { createCipheriv } from "node:crypto";
import * as fc from "fast-check";
import { decompressFrameSync } from "lz4-napi";
import { uncompressSync } from "snappy";
import { describe, expect, it } from "vitest";
import { compressorFor } from "./compress.ts";
import { nodeDecompression } from "./decompression.ts";

const NOISE = createCipheriv("aes-128-ctr", Buffer.alloc(16), Buffer.alloc(16)).update(Buffer.alloc(140_000));

/** Runs of noise, which repeat each other, and of one byte. Their lengths are around the limits of the formats. */
const inputs = fc
  .array(fc.tuple(fc.boolean(), fc.nat(600), fc.oneof(fc.nat(20), fc.nat(600), fc.nat(70_000))), { maxLength: 12 })
  .map((runs) =>
    Buffer.concat(
      runs.map(([isNoise, at, length]) => (isNoise ? NOISE.subarray(at, at + length) : Buffer.alloc(length, at))),
    ),
  );

function readSnappyJava(bytes: Buffer): Buffer {
  const blocks: Buffer[] = [];
  for (let at = 16; at < bytes.length; at += 4 + bytes.readUInt32BE(at)) {
    blocks.push(uncompressSync(bytes.subarray(at + 4, at + 4 + bytes.readUInt32BE(at))) as Buffer);
  }
  return Buffer.concat(blocks);
}

describe.each([
  ["lz4", decompressFrameSync],
  ["snappy", readSnappyJava],
] as const)("the output of %s passes validation, and another implementation reads it", async (codec, read) => {
  const compress = compressorFor({ codec, level: 1 });

  function check(plain: Buffer): void {
    const packed = Buffer.from(compress(plain));
    expect(plain.equals(read(packed))).toBe(true);
    expect(plain.equals(nodeDecompression.decompressTransient(codec, packed, plain.length))).toBe(true);
  }

  it("for mixed input", () => {
    const filled = inputs.filter(({ length }) => length > 0);
    fc.assert(fc.property(filled, check), { seed: 1 });
  });

  it.each([0, 65_536 - 20])("for the lengths after %s bytes", (start) => {
    for (let length = start + 1; length < start + 300; length += start === 0 ? 1 : 3) {
      check(Buffer.alloc(length));
      check(NOISE.subarray(0, length));
    }
  });
});
