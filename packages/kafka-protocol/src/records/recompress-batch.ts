import { BATCH_HEADER_BYTES, BATCH_LENGTH_END, type BatchHeader, batchCompression, stampCrc } from "./batch-header.ts";
import { type Compression, type CompressionCodec, compressionCodecs } from "./compression.ts";
import { decompressPayload } from "./record.ts";

const LENGTH_AT = 8;
const CODEC_AT = 22;
const CODEC_BITS = 0x07;

/** Options of {@link recompressBatch}. */
export interface RecompressOptions {
  readonly codec: CompressionCodec;
  readonly compression: Compression;
  /** Maximum size of the decompressed records. Same default as in `decodeRecords`. */
  readonly decompressedBytesMax?: number;
}

/**
 * Recompresses a complete batch with `codec`. Offsets, timestamps, producer id and sequence are preserved, and the
 * records are not parsed. Returns a new buffer, or `batch` itself if it already uses `codec`.
 *
 * @throws ProtocolError COMPRESSION_FAILED if the records cannot be decompressed.
 */
export function recompressBatch(
  batch: Uint8Array,
  header: BatchHeader,
  { codec, compression, decompressedBytesMax }: RecompressOptions,
): Uint8Array {
  if (batchCompression(header.attributes) === codec) return batch;
  const payload = batch.subarray(BATCH_HEADER_BYTES, header.sizeBytes);
  const limit = decompressedBytesMax === undefined ? {} : { decompressedBytesMax };
  const plain = decompressPayload(header, payload, { compression, ...limit });
  const records = codec === "none" ? plain : compression.compress(codec, plain);
  const result = new Uint8Array(BATCH_HEADER_BYTES + records.length);
  result.set(batch.subarray(0, BATCH_HEADER_BYTES));
  result.set(records, BATCH_HEADER_BYTES);
  new DataView(result.buffer).setInt32(LENGTH_AT, result.length - BATCH_LENGTH_END);
  result[CODEC_AT] = (result[CODEC_AT]! & ~CODEC_BITS) | compressionCodecs.indexOf(codec);
  stampCrc(result, 0, result.length);
  return result;
}
