/**
 * The transaction state of a log below some offset, stored after the producer entries of a snapshot
 * (`producer-snapshot.ts`). It lists the aborted transactions, with the four fields of Kafka's `.txnindex` files, and
 * the transactions whose marker was not yet committed.
 *
 * Version 1 is big-endian: a 2-byte version, a 4-byte CRC-32C of the rest, two 4-byte counts, and the transactions as
 * 8-byte integers.
 */
import { crc32c } from "@chronik/crc32c";
import { ProtocolError } from "../error.ts";
import { getAnyInt64, setAnyInt64 } from "./int64.ts";

const VERSION = 1;
const CRC_AT = 2;
const CHECKED_FROM = 6;
const HEADER_BYTES = 14;

/** Number of values per transaction in {@link TransactionSnapshot.aborted}. */
export const ABORTED_NUMBERS = 4;
/** Number of values per transaction in {@link TransactionSnapshot.ended}. */
export const ENDED_NUMBERS = 2;

/** Flat arrays rather than objects, because there may be hundreds of thousands of transactions. */
export interface TransactionSnapshot {
  /** Producer id, first offset, marker offset, and the last stable offset at that time. */
  readonly aborted: Float64Array;
  /** First offset, and offset of the marker. */
  readonly ended: Float64Array;
}

export function encodeTransactionSnapshot({ aborted, ended }: TransactionSnapshot): Uint8Array {
  const bytes = new Uint8Array(HEADER_BYTES + 8 * (aborted.length + ended.length));
  const view = new DataView(bytes.buffer);
  view.setInt16(0, VERSION);
  view.setInt32(CHECKED_FROM, aborted.length / ABORTED_NUMBERS);
  view.setInt32(CHECKED_FROM + 4, ended.length / ENDED_NUMBERS);
  let at = HEADER_BYTES;
  for (const numbers of [aborted, ended]) {
    for (const number of numbers) {
      setAnyInt64(view, at, number);
      at += 8;
    }
  }
  view.setUint32(CRC_AT, crc32c(bytes.subarray(CHECKED_FROM)));
  return bytes;
}

/**
 * @throws ProtocolError if `bytes` is not exactly one transaction snapshot: UNSUPPORTED_VERSION for another version,
 * CHECKSUM_MISMATCH if it is corrupt.
 */
export function decodeTransactionSnapshot(bytes: Uint8Array): TransactionSnapshot {
  if (bytes.length < HEADER_BYTES) throw new ProtocolError("TRUNCATED", "the transaction snapshot has no header");
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (view.getInt16(0) !== VERSION) {
    throw new ProtocolError("UNSUPPORTED_VERSION", `unsupported transaction snapshot version ${view.getInt16(0)}`);
  }
  if (view.getUint32(CRC_AT) !== crc32c(bytes.subarray(CHECKED_FROM))) {
    throw new ProtocolError("CHECKSUM_MISMATCH", "the checksum of a snapshot's transactions does not match");
  }
  const abortedLength = view.getInt32(CHECKED_FROM) * ABORTED_NUMBERS;
  const endedLength = view.getInt32(CHECKED_FROM + 4) * ENDED_NUMBERS;
  if (abortedLength < 0 || endedLength < 0 || bytes.length !== HEADER_BYTES + 8 * (abortedLength + endedLength)) {
    throw new ProtocolError(
      "INVALID_LENGTH",
      `the transaction counts do not match the snapshot size of ${bytes.length} bytes`,
    );
  }
  return {
    aborted: readNumbers(view, HEADER_BYTES, abortedLength),
    ended: readNumbers(view, HEADER_BYTES + 8 * abortedLength, endedLength),
  };
}

function readNumbers(view: DataView, from: number, length: number): Float64Array {
  return Float64Array.from({ length }, (_, index) => getAnyInt64(view, from + 8 * index));
}
