import { crc32c, crc32cConcat } from "@chronik/crc32c";
import { concatenate } from "../src/bytes.ts";
import type { LogBatch } from "../src/log/types.ts";
import type { BatchFraming } from "../src/ports.ts";

const HEADER_BYTES = 61;
const CRC_AT = 17;
const CHECKED_FROM = 21;

/** The header of Kafka's record batch, version 2; the records are opaque here. */
export const framing: BatchFraming = {
  headerBytes: HEADER_BYTES,
  frame(bytes, position) {
    if (position + HEADER_BYTES > bytes.length) return null;
    const view = new DataView(bytes.buffer, bytes.byteOffset + position, HEADER_BYTES);
    const baseOffset = Number(view.getBigInt64(0));
    const sizeBytes = 12 + view.getInt32(8);
    const lastOffset = baseOffset + view.getInt32(23);
    if (sizeBytes < HEADER_BYTES || view.getInt8(16) !== 2 || baseOffset < 0 || lastOffset < baseOffset) return null;
    return {
      sizeBytes,
      baseOffset,
      lastOffset,
      leaderEpoch: view.getInt32(12),
      maxTimestamp: Number(view.getBigInt64(35)),
    };
  },
  verify(batch) {
    const view = new DataView(batch.buffer, batch.byteOffset, batch.byteLength);
    return view.getUint32(CRC_AT) === crc32c(batch.subarray(CHECKED_FROM));
  },
  checksum(batch) {
    const stated = new DataView(batch.buffer, batch.byteOffset, batch.byteLength).getUint32(CRC_AT);
    return crc32cConcat(crc32c(batch.subarray(0, CHECKED_FROM)), stated, batch.length - CHECKED_FROM);
  },
  stamp(batch, { baseOffset, lastOffset, leaderEpoch }) {
    const view = new DataView(batch.buffer, batch.byteOffset, batch.byteLength);
    view.setBigInt64(0, BigInt(baseOffset));
    view.setInt32(8, batch.length - 12);
    view.setInt32(12, leaderEpoch);
    view.setInt8(16, 2);
    view.setInt32(23, lastOffset - baseOffset);
  },
  remainder(batch, offset) {
    if (new DataView(batch.buffer, batch.byteOffset).getInt32(57) > 0) return null;
    const { lastOffset, leaderEpoch } = framing.frame(batch, 0)!;
    return emptyBatch({ baseOffset: offset, lastOffset, leaderEpoch });
  },
};

export interface BatchSpec {
  readonly baseOffset: number;
  readonly records?: number;
  readonly leaderEpoch?: number;
  readonly maxTimestamp?: number;
  readonly payloadBytes?: number;
  readonly fill?: number;
}

/** Creates a batch as stamped by a leader. */
export function makeBatch(spec: BatchSpec): LogBatch {
  const { baseOffset, records = 1, leaderEpoch = 0, maxTimestamp = -1, payloadBytes = 20, fill = 0 } = spec;
  const bytes = new Uint8Array(HEADER_BYTES + payloadBytes).fill(fill, HEADER_BYTES);
  const view = new DataView(bytes.buffer);
  view.setBigInt64(0, BigInt(baseOffset));
  view.setInt32(8, bytes.length - 12);
  view.setInt32(12, leaderEpoch);
  view.setInt8(16, 2);
  view.setInt32(23, records - 1);
  view.setBigInt64(35, maxTimestamp === 2 ** 63 ? 2n ** 63n - 1n : BigInt(maxTimestamp));
  view.setInt32(57, records);
  view.setUint32(CRC_AT, crc32c(bytes.subarray(CHECKED_FROM)));
  return { bytes, baseOffset, lastOffset: baseOffset + records - 1, leaderEpoch, maxTimestamp };
}

/** Creates the empty batch that compaction leaves for removed records. */
export function emptyBatch(of: { baseOffset: number; lastOffset: number; leaderEpoch: number }): Uint8Array {
  const { baseOffset, lastOffset, leaderEpoch } = of;
  const { bytes } = makeBatch({ baseOffset, leaderEpoch, records: lastOffset - baseOffset + 1, payloadBytes: 0 });
  const view = new DataView(bytes.buffer);
  view.setInt32(57, 0);
  view.setUint32(CRC_AT, crc32c(bytes.subarray(CHECKED_FROM)));
  return bytes;
}

export function concatenated(batches: readonly { readonly bytes: Uint8Array }[]): Uint8Array {
  return concatenate(batches.map(({ bytes }) => bytes));
}
