import type { CompressionCodec, Decompression } from "@chronik/kafka-protocol";
import { decompressGzip } from "./gzip/decompress-gzip.ts";
import { decompressLz4 } from "./lz4/decompress-lz4.ts";
import { decompressSnappy } from "./snappy/decompress-snappy.ts";
import { decompressZstd } from "./zstd/decompress-zstd.ts";

/** The decoders hold positions in 32-bit integers. */
const BYTES_MAX = 2 ** 30;

/**
 * The buffer of the last transient result. The next call frees it, so that the allocator reuses its pages while they
 * are resident and cached. Leaving it to the garbage collector makes decompression a quarter to a half slower.
 */
let transientBuffer: WeakRef<ArrayBuffer> | undefined;

/**
 * Decompresses Kafka's codecs. Rejects a batch whose declared or actual size exceeds `bytesMax`. A decoder allocates
 * its memory on first use, because most processes never need it.
 *
 * `decompressTransient` validates new batches, so it accepts only what Java, librdkafka and franz-go all read.
 * `decompress` also reads the batches that earlier releases accepted, which may still be stored, except for zstd
 * frames that are corrupt, or have a wrong checksum or an oversized block.
 */
export const nodeDecompression: Required<Decompression> = { decompress, decompressTransient };

function decompress(codec: CompressionCodec, bytes: Uint8Array, bytesMax: number): Uint8Array {
  const output = decode(codec, bytes, bytesMax, false);
  if (codec === "none" || output.length === output.buffer.byteLength) return output;
  // The output is part of reused memory, or of a larger buffer that the caller would keep alive.
  const owned = Buffer.allocUnsafeSlow(output.length);
  owned.set(output);
  return owned;
}

function decompressTransient(
  this: Decompression | undefined,
  codec: CompressionCodec,
  bytes: Uint8Array,
  bytesMax: number,
): Uint8Array {
  // A caller that spreads `nodeDecompression` and replaces only `decompress` expects its function to see every batch.
  const own = this?.decompress ?? decompress;
  if (own !== decompress) return own.call(this, codec, bytes, bytesMax);
  transientBuffer?.deref()?.transfer(0);
  transientBuffer = undefined;
  const output = decode(codec, bytes, bytesMax, true);
  // LZ4 reuses its memory, and a short result may share the pool of `Buffer.allocUnsafe` with other buffers.
  const hasOwnBuffer = codec !== "none" && codec !== "lz4" && output.length >= Buffer.poolSize / 2;
  if (hasOwnBuffer) transientBuffer = new WeakRef(output.buffer as ArrayBuffer);
  return output;
}

function decode(codec: CompressionCodec, bytes: Uint8Array, bytesMax: number, isStrict: boolean): Uint8Array {
  const limit = Math.min(Math.max(Math.floor(bytesMax) || 0, 0), BYTES_MAX);
  switch (codec) {
    case "none":
      return bytes;
    case "gzip":
      return decompressGzip(bytes, limit, isStrict);
    case "snappy":
      return decompressSnappy(bytes, limit, isStrict);
    case "lz4":
      return decompressLz4(bytes, limit, isStrict);
    case "zstd":
      return decompressZstd(bytes, limit, isStrict);
  }
}
