import { gunzipSync } from "node:zlib";
import type { CompressionCodec, Decompression } from "@chronik/kafka-protocol";
import { snappyJs } from "./libraries.ts";
import { loadCodec } from "./load-codec.ts";
import { decompressLz4, lz4ContentBytesMax } from "./lz4/decompress-lz4.ts";
import { decompressZstd } from "./zstd/decompress-zstd.ts";

/** The magic number of snappy-java's framing. Kafka's Java clients write it; other clients may not. */
const SNAPPY_JAVA_MAGIC = Uint8Array.of(0x82, 0x53, 0x4e, 0x41, 0x50, 0x50, 0x59, 0);
const SNAPPY_JAVA_HEADER_BYTES = 16;

// Codecs are loaded on first use, because most processes never need them.

/** Decompresses Kafka's codecs. Rejects a batch whose declared or actual size exceeds `bytesMax`. */
export const nodeDecompression: Decompression = {
  decompress(codec: CompressionCodec, bytes: Uint8Array, bytesMax: number): Uint8Array {
    switch (codec) {
      case "none":
        return bytes;
      case "gzip":
        return gunzipSync(bytes, { maxOutputLength: bytesMax });
      case "snappy":
        return startsWith(bytes, SNAPPY_JAVA_MAGIC) ? snappyJava(bytes, bytesMax) : snappyBlock(bytes, bytesMax);
      case "lz4":
        return lz4(bytes, bytesMax);
      case "zstd":
        return decompressZstd(bytes, bytesMax);
    }
  },
};

/** A 16-byte header followed by length-prefixed blocks. */
function snappyJava(bytes: Uint8Array, bytesMax: number): Uint8Array {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const blocks: Uint8Array[] = [];
  let total = 0;
  for (let at = SNAPPY_JAVA_HEADER_BYTES; at < bytes.length; ) {
    const end = at + 4 + (at + 4 > bytes.length ? -1 : view.getInt32(at));
    if (end > bytes.length || end < at + 4) throw new Error("a snappy block is longer than the batch");
    const block = snappyBlock(bytes.subarray(at + 4, end), bytesMax - total);
    blocks.push(block);
    total += block.length;
    at = end;
  }
  return Buffer.concat(blocks);
}

/** A block starts with its uncompressed length, which is checked before allocating. */
function snappyBlock(bytes: Uint8Array, bytesMax: number): Uint8Array {
  let claimed = 0;
  for (let at = 0, factor = 1; at < 5; at++, factor *= 128) {
    const byte = bytes[at] ?? 0;
    claimed += (byte & 0x7f) * factor;
    if (byte < 0x80) break;
  }
  if (claimed > bytesMax) throw tooLarge(bytesMax);
  return uncompressSnappy()(bytes);
}

let snappy: ((bytes: Uint8Array) => Uint8Array) | null = null;

/** Uses the native library, or a slower JavaScript one if no binary is installed for this platform. */
function uncompressSnappy(): (bytes: Uint8Array) => Uint8Array {
  if (snappy !== null) return snappy;
  try {
    const { uncompressSync } = loadCodec("snappy") as typeof import("snappy");
    snappy = (bytes) => uncompressSync(bytes, { asBuffer: true }) as Buffer;
  } catch {
    snappy = snappyJs().uncompress;
  }
  return snappy;
}

/** Up to this size, it is faster to decompress natively and check the size afterwards. */
const LZ4_BYTES_UNBOUNDED = 4 * 1024 * 1024;

/** Undefined until first use; null if the library is not available. */
let lz4Native: ((bytes: Buffer) => Uint8Array) | null | undefined;

function lz4(bytes: Uint8Array, bytesMax: number): Uint8Array {
  if (lz4Native === undefined) lz4Native = nativeLz4();
  if (lz4Native === null || lz4ContentBytesMax(bytes) > Math.max(bytesMax, LZ4_BYTES_UNBOUNDED)) {
    return decompressLz4(bytes, bytesMax);
  }
  const plain = lz4Native(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  if (plain.length > bytesMax) throw tooLarge(bytesMax);
  return plain;
}

/** Returns null if no binary is installed for this platform. */
function nativeLz4(): ((bytes: Buffer) => Uint8Array) | null {
  try {
    return (loadCodec("lz4-napi") as typeof import("lz4-napi")).decompressFrameSync;
  } catch {
    return null;
  }
}

function tooLarge(bytesMax: number): RangeError {
  return new RangeError(`the batch holds more than ${bytesMax} bytes`);
}

function startsWith(bytes: Uint8Array, prefix: Uint8Array): boolean {
  return prefix.every((byte, index) => bytes[index] === byte);
}
