import {
  type BatchHeader,
  batchCompression,
  type Compression,
  type DecodedRecord,
  decodeRecords,
  encodeBatch,
  hasDeleteHorizon,
  isControlBatch,
  isLogAppendTime,
  isTransactionalBatch,
  NO_PRODUCER_ID,
} from "@chronik/kafka-protocol";
import { hasRemovedTombstones, TOMBSTONES_REMOVED_MS } from "../partition/removed-tombstones.ts";
import type { JobRules } from "../ports.ts";
import type { KeyOffsets } from "./key-offsets.ts";
import type { UnreadableBatches } from "./unreadable-batches.ts";

/** By what records stay or go. */
export interface CleaningRules extends Omit<JobRules, "needsHeader"> {
  /** The last offset of each key that has a record between where the log was dirty and `endOffset`. */
  readonly keys: KeyOffsets;
  /** Whether a batch without records has to keep its header. */
  readonly needsHeader: (producerId: number, lastOffset: number) => boolean;
  readonly compression: Compression;
  /** Takes note of those that this pass meets. */
  readonly unreadable: UnreadableBatches;
}

/**
 * Takes out of one batch what a later record of the same key replaces, and tombstones whose time has passed.
 *
 * Tombstones get that time when they are met first (KIP-534): by then this pass has removed the older records of their keys, since it goes from
 * the start of the log to its end. So a tombstone never goes before what it deletes.
 *
 * @returns The batch itself where all of it stays; another one; or null where nothing does.
 */
export function cleanBatch(batch: Uint8Array, header: BatchHeader, rules: CleaningRules): Uint8Array | null {
  const { baseOffset, attributes } = header;
  if (baseOffset >= rules.endOffset) return batch;
  const records = header.recordsCount === 0 ? [] : rules.unreadable.decode(batch, 0, rules.compression);
  if (records === null) return batch;
  const horizonMs = hasDeleteHorizon(attributes) ? header.baseTimestamp : null;
  const tombstonesMayGo = rules.tombstonesMayGo && rules.unreadable.firstOffset === null;
  const tombstonesGo = tombstonesMayGo && horizonMs !== null && horizonMs <= rules.nowMs;
  const kept = records.filter((record) => stays(record, rules, tombstonesGo));
  if (kept.length === 0) return withoutRecords(batch, header, rules);
  const isNewlyDeleted =
    horizonMs === null && kept.some(({ value, offset }) => value === null && offset < rules.endOffset);
  if (kept.length === records.length && !isNewlyDeleted) return batch;
  if (tombstonesGo) return rewritten(header, kept, rules, TOMBSTONES_REMOVED_MS);
  return rewritten(header, kept, rules, isNewlyDeleted ? rules.stampMs + rules.deleteRetentionMs : horizonMs);
}

/** For a batch none of whose records stays: whether tombstones or a marker may go with it for their age, or have gone from it before. */
export function takesTombstones(header: BatchHeader, { tombstonesMayGo, nowMs }: CleaningRules): boolean {
  const isDue = tombstonesMayGo && hasDeleteHorizon(header.attributes) && header.baseTimestamp <= nowMs;
  return isDue || hasRemovedTombstones(header);
}

/** What stays of a batch none of whose records does: its header, where its producer is known by it. */
export function withoutRecords(batch: Uint8Array, header: BatchHeader, rules: CleaningRules): Uint8Array | null {
  if (header.baseOffset >= rules.endOffset) return batch;
  if (!rules.needsHeader(header.producerId, lastOffsetOf(header))) return null;
  if (header.recordsCount === 0) return batch;
  return rewritten(header, [], rules, takesTombstones(header, rules) ? TOMBSTONES_REMOVED_MS : null);
}

/**
 * What stays of a control batch. A marker whose transaction has no batches any more gets a time like a tombstone, and goes after it: until then, whoever has read of
 * the transaction before comes to its end.
 *
 * @param rules `hasBatches`: of the transaction that it ends.
 */
export function cleanMarker(
  marker: Uint8Array,
  header: BatchHeader,
  rules: CleaningRules & { readonly hasBatches: boolean },
): Uint8Array | null {
  const { baseOffset, producerId, attributes, baseTimestamp: horizonMs } = header;
  if (baseOffset >= rules.endOffset || rules.hasBatches || producerId === NO_PRODUCER_ID) return marker;
  if (!hasDeleteHorizon(attributes)) {
    return rewritten(header, decodeRecords(marker), rules, rules.stampMs + rules.deleteRetentionMs);
  }
  const mayGo = rules.tombstonesMayGo && horizonMs <= rules.nowMs;
  return mayGo && !rules.needsHeader(producerId, lastOffsetOf(header)) ? null : marker;
}

function lastOffsetOf({ baseOffset, lastOffsetDelta }: BatchHeader): number {
  return baseOffset + lastOffsetDelta;
}

/** Records without a key were written before the topic was compacted. They go, as in Kafka. */
function stays({ key, value, offset }: DecodedRecord, rules: CleaningRules, tombstonesGo: boolean): boolean {
  if (offset >= rules.endOffset) return true;
  if (key === null || rules.keys.get(key) > offset) return false;
  return value !== null || !tombstonesGo;
}

/** Offsets, sequences and times stay. What was compressed is compressed with gzip, which every client reads. */
function rewritten(
  header: BatchHeader,
  records: readonly DecodedRecord[],
  { compression }: CleaningRules,
  deleteHorizonMs: number | null,
): Uint8Array {
  const { baseOffset, attributes } = header;
  const compressed = batchCompression(attributes) !== "none" && records.length > 0;
  return encodeBatch({
    baseOffset,
    lastOffsetDelta: header.lastOffsetDelta,
    partitionLeaderEpoch: header.partitionLeaderEpoch,
    producerId: header.producerId,
    producerEpoch: header.producerEpoch,
    baseSequence: header.baseSequence,
    transactional: isTransactionalBatch(attributes),
    control: isControlBatch(attributes),
    records: records.map((record) => ({ ...record, offsetDelta: record.offset - baseOffset })),
    ...(isLogAppendTime(attributes) && records.length > 0 && { logAppendTimeMs: header.maxTimestamp }),
    ...(deleteHorizonMs !== null && { deleteHorizonMs }),
    ...(compressed && { compression: { codec: "gzip", with: compression } }),
  });
}
