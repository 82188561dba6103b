/**
 * Reads and modifies the header of a magic 2 record batch (KIP-98) in place, without parsing the records.
 *
 * The CRC covers everything from the attributes onward. Base offset, batch length and partition leader epoch precede
 * it, so a broker can set them without recomputing the CRC.
 */
import { crc32c, crc32cConcat } from "@chronik/crc32c";
import { ProtocolError } from "../error.ts";
import { type CompressionCodec, compressionCodecs } from "./compression.ts";

/** Bytes from the start of a batch to its first record. */
export const BATCH_HEADER_BYTES = 61;

/** End of the batch length field, which counts only the bytes after it. */
export const BATCH_LENGTH_END = 12;

/** The only record format that Kafka 4 still writes. */
export const BATCH_MAGIC = 2;

/** The producer id of a batch whose producer is not idempotent. */
export const NO_PRODUCER_ID = -1;
/** The producer epoch of a batch whose producer is not idempotent. */
export const NO_PRODUCER_EPOCH = -1;
/** The base sequence of a batch without sequence numbers. */
export const NO_SEQUENCE = -1;
/** The timestamp of a batch or record that has none. */
export const NO_TIMESTAMP = -1;

const OFFSET_LENGTH = 8;
const OFFSET_LEADER_EPOCH = 12;
const OFFSET_MAGIC = 16;
export const OFFSET_CRC = 17;
export const OFFSET_ATTRIBUTES = 21;
const OFFSET_LAST_OFFSET_DELTA = 23;
const OFFSET_BASE_TIMESTAMP = 27;
const OFFSET_MAX_TIMESTAMP = 35;
/** The producer id, its epoch and the base sequence, each of which is −1 if absent. */
const PRODUCER_FIELDS = { from: 43, to: 57 };

const ATTRIBUTE_CODEC = 0x07;
const ATTRIBUTE_LOG_APPEND_TIME = 0x08;
const ATTRIBUTE_TRANSACTIONAL = 0x10;
const ATTRIBUTE_CONTROL = 0x20;
const ATTRIBUTE_DELETE_HORIZON = 0x40;

const TWO_POW_32 = 0x1_0000_0000;

/** Batch size above which deriving the CRC is faster than recomputing it. */
const DERIVED_CRC_BYTES_MIN = 4096;

/** The fields of a batch header in wire order, plus the batch size. Only magic and length have been validated. */
export interface BatchHeader {
  readonly baseOffset: number;
  /** Bytes after the first twelve. */
  readonly batchLength: number;
  readonly partitionLeaderEpoch: number;
  readonly magic: number;
  /** Unsigned. */
  readonly crc: number;
  readonly attributes: number;
  /** The last offset is `baseOffset` + this. */
  readonly lastOffsetDelta: number;
  /** Milliseconds since the Unix epoch, or −1 if absent. Holds the delete horizon if that attribute is set. */
  readonly baseTimestamp: number;
  readonly maxTimestamp: number;
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly baseSequence: number;
  readonly recordsCount: number;
  /** Bytes of the whole batch: `batchLength` + 12. */
  readonly sizeBytes: number;
}

/** The reason why a header could not be read. */
export type BatchHeaderProblem =
  /** The bytes end before the header does. */
  | "TRUNCATED"
  /** A record format other than magic 2. */
  | "UNSUPPORTED_MAGIC"
  /** The batch claims to be shorter than its own header. */
  | "INVALID_LENGTH";

/** The result of {@link readBatchHeader}. */
export type BatchHeaderResult =
  { readonly ok: true; readonly header: BatchHeader } | { readonly ok: false; readonly problem: BatchHeaderProblem };

/** Reads the header of the batch at `position`. The batch may extend beyond the end of `bytes`. Never throws. */
export function readBatchHeader(bytes: Uint8Array, position = 0): BatchHeaderResult {
  const available = bytes.length - position;
  if (available <= OFFSET_MAGIC) return TRUNCATED;
  if (bytes[position + OFFSET_MAGIC] !== BATCH_MAGIC) return UNSUPPORTED_MAGIC;
  if (available < BATCH_HEADER_BYTES) return TRUNCATED;
  const batchLength = int32At(bytes, position + OFFSET_LENGTH);
  const sizeBytes = batchLength + BATCH_LENGTH_END;
  if (sizeBytes < BATCH_HEADER_BYTES) return INVALID_LENGTH;
  return {
    ok: true,
    header: {
      baseOffset: int64At(bytes, position),
      batchLength,
      partitionLeaderEpoch: int32At(bytes, position + OFFSET_LEADER_EPOCH),
      magic: BATCH_MAGIC,
      crc: int32At(bytes, position + OFFSET_CRC) >>> 0,
      attributes: int16At(bytes, position + OFFSET_ATTRIBUTES),
      lastOffsetDelta: int32At(bytes, position + OFFSET_LAST_OFFSET_DELTA),
      baseTimestamp: int64At(bytes, position + OFFSET_BASE_TIMESTAMP),
      maxTimestamp: int64At(bytes, position + OFFSET_MAX_TIMESTAMP),
      producerId: int64At(bytes, position + 43),
      producerEpoch: int16At(bytes, position + 51),
      baseSequence: int32At(bytes, position + 53),
      recordsCount: int32At(bytes, position + 57),
      sizeBytes,
    },
  };
}

/** Returns whether a complete magic 2 batch with a valid CRC starts at `position`. Never throws. */
export function verifyBatchCrc(bytes: Uint8Array, position = 0): boolean {
  const result = readBatchHeader(bytes, position);
  if (!result.ok || result.header.sizeBytes > bytes.length - position) return false;
  return result.header.crc === computeCrc(bytes, position, result.header.sizeBytes);
}

/**
 * Returns the CRC-32C of an entire batch, including the fields that the header's CRC does not cover. The result is
 * derived from the header's CRC, which must be valid, so the records are not read.
 *
 * @param batch Exactly one batch.
 */
export function crcOfWholeBatch(batch: Uint8Array): number {
  const uncovered = crc32c(batch.subarray(0, OFFSET_ATTRIBUTES));
  return crc32cConcat(uncovered, int32At(batch, OFFSET_CRC) >>> 0, batch.length - OFFSET_ATTRIBUTES);
}

/** Sets the base offset of the batch at `position`, which shifts the offsets of its records. The CRC stays valid. */
export function stampBaseOffset(bytes: Uint8Array, position: number, baseOffset: number): void {
  setInt64At(bytes, position, baseOffset);
}

/** Sets the partition leader epoch of the batch at `position`. The CRC stays valid. */
export function stampPartitionLeaderEpoch(bytes: Uint8Array, position: number, leaderEpoch: number): void {
  setInt32At(bytes, position + OFFSET_LEADER_EPOCH, leaderEpoch);
}

/** Overwrites the header fields that locate a batch in a log, so that it spans all of `batch`. Keeps the stored CRC. */
export function stampFrame(
  batch: Uint8Array,
  { baseOffset, lastOffset, leaderEpoch }: Readonly<Record<"baseOffset" | "lastOffset" | "leaderEpoch", number>>,
): void {
  stampBaseOffset(batch, 0, baseOffset);
  setInt32At(batch, OFFSET_LENGTH, batch.length - BATCH_LENGTH_END);
  stampPartitionLeaderEpoch(batch, 0, leaderEpoch);
  batch[OFFSET_MAGIC] = BATCH_MAGIC;
  setInt32At(batch, OFFSET_LAST_OFFSET_DELTA, lastOffset - baseOffset);
}

/** Turns a whole batch of records into one that is neither idempotent nor transactional. */
export function removeProducer(batch: Uint8Array): void {
  batch.fill(0xff, PRODUCER_FIELDS.from, PRODUCER_FIELDS.to);
  batch[OFFSET_ATTRIBUTES + 1]! &= ~ATTRIBUTE_TRANSACTIONAL;
  stampCrc(batch, 0, batch.length);
}

/** Clears the delete horizon of a whole batch. Its value stays the base of the records' timestamps. */
export function removeDeleteHorizon(batch: Uint8Array): void {
  batch[OFFSET_ATTRIBUTES + 1]! &= ~ATTRIBUTE_DELETE_HORIZON;
  stampCrc(batch, 0, batch.length);
}

/**
 * Sets the log append time of the batch at `position` and recomputes the CRC. The caller must have checked that the
 * batch is complete.
 */
export function stampLogAppendTime(bytes: Uint8Array, position: number, timestampMs: number): void {
  const attributes = int16At(bytes, position + OFFSET_ATTRIBUTES) | ATTRIBUTE_LOG_APPEND_TIME;
  bytes[position + OFFSET_ATTRIBUTES] = attributes >> 8;
  bytes[position + OFFSET_ATTRIBUTES + 1] = attributes;
  setInt64At(bytes, position + OFFSET_MAX_TIMESTAMP, timestampMs);
  stampCrc(bytes, position, int32At(bytes, position + OFFSET_LENGTH) + BATCH_LENGTH_END);
}

/**
 * Sets the timestamp type and the max timestamp of the complete batch at `position`. With `logAppendTime`,
 * `maxTimestamp` applies to all records; otherwise it is the latest producer timestamp. The CRC must be valid before
 * the call and is valid afterwards. For a large batch it is derived without reading the records.
 */
export function stampTimestamps(
  bytes: Uint8Array,
  position: number,
  { maxTimestamp, logAppendTime }: { readonly maxTimestamp: number; readonly logAppendTime: boolean },
): void {
  const attributesAt = position + OFFSET_ATTRIBUTES;
  const before = int16At(bytes, attributesAt);
  const attributes = logAppendTime ? before | ATTRIBUTE_LOG_APPEND_TIME : before & ~ATTRIBUTE_LOG_APPEND_TIME;
  const timestampAt = position + OFFSET_MAX_TIMESTAMP;
  if (attributes === before && int64At(bytes, timestampAt) === maxTimestamp) return;
  const sizeBytes = int32At(bytes, position + OFFSET_LENGTH) + BATCH_LENGTH_END;
  const changed = bytes.subarray(attributesAt, timestampAt + 8);
  const restBytes = sizeBytes - (timestampAt + 8 - position);
  const isDerived = sizeBytes >= DERIVED_CRC_BYTES_MIN;
  // XOR is its own inverse, so concatenating the changed part again removes its contribution to the CRC.
  const rest = isDerived ? crc32cConcat(crc32c(changed), int32At(bytes, position + OFFSET_CRC) >>> 0, restBytes) : 0;
  bytes[attributesAt] = attributes >> 8;
  bytes[attributesAt + 1] = attributes;
  setTimestampAt(bytes, timestampAt, maxTimestamp);
  if (isDerived) setInt32At(bytes, position + OFFSET_CRC, crc32cConcat(crc32c(changed), rest, restBytes));
  else stampCrc(bytes, position, sizeBytes);
}

/** Computes the CRC of the whole batch of `sizeBytes` at `position` and sets it. */
export function stampCrc(bytes: Uint8Array, position: number, sizeBytes: number): void {
  setInt32At(bytes, position + OFFSET_CRC, computeCrc(bytes, position, sizeBytes));
}

/** Sets the timestamp of a batch whose timestamp deltas are all 0, without rounding it, and updates the CRC. */
export function stampExactTimestamp(batch: Uint8Array, timestamp: bigint): void {
  const view = new DataView(batch.buffer, batch.byteOffset);
  view.setBigInt64(OFFSET_BASE_TIMESTAMP, timestamp);
  view.setBigInt64(OFFSET_MAX_TIMESTAMP, timestamp > NO_TIMESTAMP ? timestamp : BigInt(NO_TIMESTAMP));
  stampCrc(batch, 0, batch.length);
}

/** Returns the timestamp of a record of the batch, without rounding it. */
export function exactTimestampOf(batch: Uint8Array, attributes: number, delta: bigint): bigint {
  const view = new DataView(batch.buffer, batch.byteOffset);
  if (isLogAppendTime(attributes)) return view.getBigInt64(OFFSET_MAX_TIMESTAMP);
  return BigInt.asIntN(64, view.getBigInt64(OFFSET_BASE_TIMESTAMP) + delta);
}

/** Returns the batch's compression codec, or null if Kafka does not define the codec id. */
export function batchCompression(attributes: number): CompressionCodec | null {
  return compressionCodecs[attributes & ATTRIBUTE_CODEC] ?? null;
}

/** Returns whether the timestamp type is LogAppendTime, in which case `maxTimestamp` applies to every record. */
export function isLogAppendTime(attributes: number): boolean {
  return (attributes & ATTRIBUTE_LOG_APPEND_TIME) !== 0;
}

/** Whether the batch belongs to a transaction. */
export function isTransactionalBatch(attributes: number): boolean {
  return (attributes & ATTRIBUTE_TRANSACTIONAL) !== 0;
}

/** Whether the batch holds a control record (such as a transaction marker), which consumers do not see. */
export function isControlBatch(attributes: number): boolean {
  return (attributes & ATTRIBUTE_CONTROL) !== 0;
}

/** Whether `baseTimestamp` is the time from which compaction may drop tombstones and markers (KIP-534). */
export function hasDeleteHorizon(attributes: number): boolean {
  return (attributes & ATTRIBUTE_DELETE_HORIZON) !== 0;
}

/** The input of {@link batchAttributes}. */
export interface BatchAttributes {
  readonly codec: CompressionCodec;
  readonly logAppendTime: boolean;
  readonly transactional: boolean;
  readonly control: boolean;
  readonly deleteHorizon: boolean;
}

/** Returns the value of the `attributes` field of a batch header. */
export function batchAttributes(of: BatchAttributes): number {
  return (
    compressionCodecs.indexOf(of.codec) |
    (of.logAppendTime ? ATTRIBUTE_LOG_APPEND_TIME : 0) |
    (of.transactional ? ATTRIBUTE_TRANSACTIONAL : 0) |
    (of.control ? ATTRIBUTE_CONTROL : 0) |
    (of.deleteHorizon ? ATTRIBUTE_DELETE_HORIZON : 0)
  );
}

const TRUNCATED: BatchHeaderResult = { ok: false, problem: "TRUNCATED" };
const UNSUPPORTED_MAGIC: BatchHeaderResult = { ok: false, problem: "UNSUPPORTED_MAGIC" };
const INVALID_LENGTH: BatchHeaderResult = { ok: false, problem: "INVALID_LENGTH" };

function computeCrc(bytes: Uint8Array, position: number, sizeBytes: number): number {
  return crc32c(bytes.subarray(position + OFFSET_ATTRIBUTES, position + sizeBytes));
}

// Reads single bytes to avoid allocating a DataView per batch.
function int16At(bytes: Uint8Array, at: number): number {
  return ((bytes[at]! << 24) >> 16) | bytes[at + 1]!;
}

function int32At(bytes: Uint8Array, at: number): number {
  return (bytes[at]! << 24) | (bytes[at + 1]! << 16) | (bytes[at + 2]! << 8) | bytes[at + 3]!;
}

function int64At(bytes: Uint8Array, at: number): number {
  return int32At(bytes, at) * TWO_POW_32 + (int32At(bytes, at + 4) >>> 0);
}

function setInt32At(bytes: Uint8Array, at: number, value: number): void {
  if ((value | 0) !== value && value >>> 0 !== value)
    throw new ProtocolError("OUT_OF_RANGE", `${value} is not an int32`);
  bytes[at] = value >>> 24;
  bytes[at + 1] = value >>> 16;
  bytes[at + 2] = value >>> 8;
  bytes[at + 3] = value;
}

/** Clients may send any int64 as a timestamp. It is held as the nearest double, so 2^63 represents the largest. */
function setTimestampAt(bytes: Uint8Array, at: number, value: number): void {
  const isLargest = value >= 2 ** 63;
  const high = Math.floor(value / TWO_POW_32);
  setInt32At(bytes, at, isLargest ? 0x7fff_ffff : high);
  setInt32At(bytes, at + 4, isLargest ? 0xffff_ffff : value - high * TWO_POW_32);
}

function setInt64At(bytes: Uint8Array, at: number, value: number): void {
  if (!Number.isSafeInteger(value)) throw new ProtocolError("OUT_OF_RANGE", `${value} is not a safe integer`);
  const high = Math.floor(value / TWO_POW_32);
  setInt32At(bytes, at, high);
  setInt32At(bytes, at + 4, value - high * TWO_POW_32);
}
