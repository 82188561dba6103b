/** Groups produced records into batches and encodes them. */
import { compressorFor } from "@chronik/common/compression";
import { type BatchInput, type CompressionCodec, encodeBatch, type RecordHeader } from "@chronik/kafka-protocol";
import { stampExactTimestamp } from "@chronik/kafka-protocol/internal";

export interface ProducedRecord {
  readonly key: Uint8Array | null;
  readonly value: Uint8Array | null;
  readonly headers: readonly RecordHeader[];
  readonly timestamp: number;
  /** The timestamp, if it is not a safe integer. */
  readonly exactTimestamp?: bigint;
  /** Null to partition by key, or to use the sticky partition if there is no key. */
  readonly partition: number | null;
  /** Input line number, for error messages. */
  readonly line: number;
}

export type BatchEncoder = (batch: BatchInput & { readonly records: readonly ProducedRecord[] }) => Uint8Array;

const BATCH_BYTES_MAX = 512 * 1024;
const RECORD_OVERHEAD_BYTES = 32;
const HEADER_OVERHEAD_BYTES = 2;
/** Brokers close the connection, without an error code, if a request exceeds `socket.request.max.bytes` (100 MiB). */
export const REQUEST_BYTES_USUAL_MAX = 99 * 1024 * 1024;
/** The codec that every consumer supports comes first, and the slowest setting last. */
const FALLBACKS = [
  ["gzip", 9],
  ["zstd", 3],
  ["lz4", 3],
  ["snappy", 3],
  ["zstd", 19],
] as const;

/** Returns the approximate encoded size of a record. */
export function sizeOf({ key, value, headers }: ProducedRecord): number {
  let bytes = (key?.length ?? 0) + (value?.length ?? 0) + RECORD_OVERHEAD_BYTES;
  for (const header of headers) bytes += header.key.length + (header.value?.length ?? 0) + HEADER_OVERHEAD_BYTES;
  return bytes;
}

/** Removes the records of the next batch from a queue that is not empty. */
export function takeBatch(waiting: ProducedRecord[]): ProducedRecord[] {
  let bytes = sizeOf(waiting[0]!);
  let count = 1;
  for (; count < waiting.length && canShareBatch(waiting[0]!) && canShareBatch(waiting[count]!); count++) {
    bytes += sizeOf(waiting[count]!);
    if (bytes > BATCH_BYTES_MAX) break;
  }
  return waiting.splice(0, count);
}

/** A batch stores timestamps as differences, which must be safe integers. */
function canShareBatch({ timestamp }: ProducedRecord): boolean {
  return Math.abs(timestamp) < 2 ** 52;
}

/** Returns an encoder for the batches of {@link takeBatch}. */
export function batchEncoder(codec: CompressionCodec, level = codec === "gzip" ? -1 : 3): BatchEncoder {
  const compress = compressorFor({ codec, level });
  const compression = codec !== "none" && {
    codec,
    with: { compress: (_: string, plain: Uint8Array) => compress(plain), decompress: unreachable },
  };
  return (batch) => {
    const encoded = encodeBatch({ ...batch, ...(compression && { compression }) });
    const { exactTimestamp } = batch.records[0]!;
    if (exactTimestamp !== undefined) stampExactTimestamp(encoded, exactTimestamp);
    return encoded;
  };
}

/** Yields the encoders to try, in order, until a record fits the topic's size limit. */
export function* fallbackEncoders(preferred: BatchEncoder, record: ProducedRecord): Generator<BatchEncoder> {
  if (sizeOf(record) <= REQUEST_BYTES_USUAL_MAX) yield preferred;
  for (const [codec, level] of FALLBACKS) yield batchEncoder(codec, level);
}

function unreachable(): never {
  throw new Error("the producer never decompresses");
}
