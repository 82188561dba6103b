import {
  BATCH_HEADER_BYTES,
  type BatchHeader,
  decodeRecords,
  encodeBatch,
  encodeEndTxnMarker,
  hasDeleteHorizon,
  isControlBatch,
  NO_PRODUCER_ID,
  readBatchHeader,
  verifyBatchCrc,
} from "@chronik/kafka-protocol";
import { crcOfWholeBatch, OFFSET_ATTRIBUTES, OFFSET_CRC, stampFrame } from "@chronik/kafka-protocol/internal";
import type { BatchFraming } from "@chronik/wal";
import { hasRemovedTombstones, TOMBSTONES_REMOVED_MS } from "./removed-tombstones.ts";

/** Framing of Kafka record batches, for the storage layer. */
export const kafkaBatchFraming: BatchFraming = {
  headerBytes: BATCH_HEADER_BYTES,
  frame(bytes, position) {
    const read = readBatchHeader(bytes, position);
    if (!read.ok) return null;
    const { sizeBytes, baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch, maxTimestamp } = read.header;
    if (baseOffset < 0 || lastOffsetDelta < 0) return null;
    return { sizeBytes, baseOffset, lastOffset: baseOffset + lastOffsetDelta, leaderEpoch, maxTimestamp };
  },
  verify: (batch) => verifyBatchCrc(batch, 0),
  checksum: crcOfWholeBatch,
  stamp: stampFrame,
  isCopyOf(batch, corrupt) {
    const read = readBatchHeader(batch);
    if (!read.ok) return false;
    const { recordsCount, lastOffsetDelta, attributes } = read.header;
    if (recordsCount === lastOffsetDelta + 1 && !hasDeleteHorizon(attributes)) return true;
    // Compaction can leave different records of the same size. Either the checksum or what it covers must match.
    const own = corrupt();
    const matches = (from: number, to: number) => batch.subarray(from, to).every((byte, at) => byte === own[from + at]);
    return matches(OFFSET_CRC, OFFSET_ATTRIBUTES) || matches(OFFSET_ATTRIBUTES, batch.length);
  },
  remainder(batch, offset) {
    const read = readBatchHeader(batch);
    if (!read.ok || read.header.recordsCount > 0 || read.header.producerId !== NO_PRODUCER_ID) return null;
    const { baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch } = read.header;
    const hadTombstones = hasRemovedTombstones(read.header);
    return emptyBatch({ baseOffset: offset, lastOffset: baseOffset + lastOffsetDelta, leaderEpoch, hadTombstones });
  },
};

/** Offsets whose records compaction has removed, appended under one leader epoch. */
export interface EmptyRange {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  /** Whether the last batch in the range held tombstones, or was a marker, that have expired. */
  readonly hadTombstones?: boolean;
}

/** Whether a batch only covers offsets: it is empty, or a marker of no producer. */
export function isPlaceholder({ recordsCount, attributes, producerId }: BatchHeader): boolean {
  return recordsCount === 0 || (producerId === NO_PRODUCER_ID && isControlBatch(attributes));
}

/** Encodes an empty batch that covers the range, because logs have no gaps (ADR 17). */
export function emptyBatch({ baseOffset, lastOffset, leaderEpoch, hadTombstones }: EmptyRange): Uint8Array {
  const lastOffsetDelta = lastOffset - baseOffset;
  const trace = hadTombstones === true && { deleteHorizonMs: TOMBSTONES_REMOVED_MS };
  return encodeBatch({ baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch, records: [], ...trace });
}

/**
 * Encodes a marker of no producer that covers the range. Unlike an empty batch, it lets KafkaJS advance if it is the
 * last batch of a log.
 *
 * @param recordOffset The offset of the marker's record.
 */
export function neutralMarker(
  range: EmptyRange,
  timestamp: number,
  recordOffset: number = range.lastOffset,
): Uint8Array {
  const { baseOffset, lastOffset, leaderEpoch } = range;
  const marker = { producerId: NO_PRODUCER_ID, producerEpoch: -1, coordinatorEpoch: 0, timestamp };
  const [record] = decodeRecords(encodeEndTxnMarker({ ...marker, result: "commit" }));
  const records = [{ ...record!, offsetDelta: recordOffset - baseOffset }];
  const lastOffsetDelta = lastOffset - baseOffset;
  return encodeBatch({ baseOffset, lastOffsetDelta, partitionLeaderEpoch: leaderEpoch, control: true, records });
}
