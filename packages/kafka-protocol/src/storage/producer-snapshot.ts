/**
 * Kafka's `<offset>.snapshot` files. A snapshot holds the producer state below that offset, so that startup does not
 * have to read the whole log (KIP-98). Version 1 is big-endian: a 2-byte version, a 4-byte CRC-32C of the rest, a
 * 4-byte entry count, and fixed-size entries.
 *
 * Kafka stores one entry per producer, for its last batch. Additional entries for earlier batches of the same producer,
 * oldest first, are compatible with the format: Kafka loads the entries into a map by producer id, so the last one
 * wins.
 *
 * The codec is hand-written for speed: a snapshot may have hundreds of thousands of entries and is encoded between two
 * requests.
 */
import { crc32c } from "@chronik/crc32c";
import { ProtocolError } from "../error.ts";
import { getAnyInt64, getInt64, setAnyInt64, setInt64 } from "./int64.ts";

const VERSION = 1;
const CRC_AT = 2;
const CHECKED_FROM = 6;
const HEADER_BYTES = 10;
const ENTRY_BYTES = 46;

const NO_COORDINATOR_EPOCH = -1;
const NO_OFFSET = -1;

/** One batch of one producer. */
export interface ProducerSnapshotEntry {
  readonly producerId: number;
  readonly producerEpoch: number;
  readonly lastSequence: number;
  readonly lastOffset: number;
  /** The batch's last offset minus its first. */
  readonly offsetDelta: number;
  /**
   * The batch's max timestamp, in milliseconds since the Unix epoch. Like the producer id, it comes from the client and
   * may be any int64, held as the nearest double.
   */
  readonly timestamp: number;
  /** −1 if no transaction has ended. */
  readonly coordinatorEpoch: number;
  /** −1 if no transaction is open. */
  readonly currentTxnFirstOffset: number;
}

/** An entry to encode. The transaction fields are optional. */
export type ProducerSnapshotEntryInput = Omit<ProducerSnapshotEntry, "coordinatorEpoch" | "currentTxnFirstOffset"> &
  Partial<ProducerSnapshotEntry>;

/**
 * Encodes the contents of one of Kafka's `<offset>.snapshot` files, which hold the producer state below that offset.
 *
 * @param count The number of entries.
 * @throws ProtocolError `OUT_OF_RANGE` if an offset is not a safe integer.
 */
export function encodeProducerSnapshot(entries: Iterable<ProducerSnapshotEntryInput>, count: number): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + count * ENTRY_BYTES);
  const view = new DataView(bytes.buffer);
  view.setInt16(0, VERSION);
  view.setInt32(CHECKED_FROM, count);
  let at = HEADER_BYTES;
  for (const entry of entries) {
    setAnyInt64(view, at, entry.producerId);
    view.setInt16(at + 8, entry.producerEpoch);
    view.setInt32(at + 10, entry.lastSequence);
    setInt64(view, at + 14, entry.lastOffset);
    view.setInt32(at + 22, entry.offsetDelta);
    setAnyInt64(view, at + 26, entry.timestamp);
    view.setInt32(at + 34, entry.coordinatorEpoch ?? NO_COORDINATOR_EPOCH);
    setInt64(view, at + 38, entry.currentTxnFirstOffset ?? NO_OFFSET);
    at += ENTRY_BYTES;
  }
  if (at !== bytes.length) throw new ProtocolError("INVALID_LENGTH", `the number of entries is not ${count}`);
  view.setUint32(CRC_AT, crc32c(bytes.subarray(CHECKED_FROM)));
  return bytes;
}

/** Returns the size of the snapshot at the start of `bytes`, according to its header. Other data may follow it. */
export function producerSnapshotSize(bytes: Uint8Array): number {
  if (bytes.length < HEADER_BYTES) throw new ProtocolError("TRUNCATED", "the producer snapshot has no header");
  const count = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength).getInt32(CHECKED_FROM);
  return HEADER_BYTES + count * ENTRY_BYTES;
}

/**
 * Decodes the contents of one of Kafka's `<offset>.snapshot` files.
 *
 * @throws ProtocolError if `bytes` is not exactly one snapshot: UNSUPPORTED_VERSION for another version,
 *   CHECKSUM_MISMATCH if it is corrupt.
 */
export function decodeProducerSnapshot(bytes: Uint8Array): ProducerSnapshotEntry[] {
  if (bytes.length < HEADER_BYTES) throw new ProtocolError("TRUNCATED", "the producer snapshot has no header");
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (view.getInt16(0) !== VERSION) {
    throw new ProtocolError("UNSUPPORTED_VERSION", `unsupported producer snapshot version ${view.getInt16(0)}`);
  }
  if (view.getUint32(CRC_AT) !== crc32c(bytes.subarray(CHECKED_FROM))) {
    throw new ProtocolError("CHECKSUM_MISMATCH", "the checksum of the producer snapshot does not match");
  }
  const count = view.getInt32(CHECKED_FROM);
  if (bytes.length !== HEADER_BYTES + count * ENTRY_BYTES) {
    throw new ProtocolError("INVALID_LENGTH", `${bytes.length} bytes do not hold ${count} entries`);
  }
  return Array.from({ length: count }, (_, entry) => readEntry(view, HEADER_BYTES + entry * ENTRY_BYTES));
}

function readEntry(view: DataView, at: number): ProducerSnapshotEntry {
  return {
    producerId: getAnyInt64(view, at),
    producerEpoch: view.getInt16(at + 8),
    lastSequence: view.getInt32(at + 10),
    lastOffset: getInt64(view, at + 14),
    offsetDelta: view.getInt32(at + 22),
    timestamp: getAnyInt64(view, at + 26),
    coordinatorEpoch: view.getInt32(at + 34),
    currentTxnFirstOffset: getInt64(view, at + 38),
  };
}
