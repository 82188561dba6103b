/**
 * A default batch format. Each batch holds one entry of arbitrary bytes.
 *
 *     4 bytes  total size
 *     4        CRC-32C of what follows
 *     8        offset
 *     4        leader epoch
 *     8        timestamp + 1, 0 if absent
 *     …        the bytes
 *
 * Numbers are little-endian.
 */

import { crc32c } from "@chronik/crc32c";
import { requireBytes, requireIntegerIn, UINT32_MAX } from "./input/values.ts";
import { getUint53, setUint53 } from "./journal/layout.ts";
import type { LogBatch } from "./log/types.ts";
import type { BatchFrame, BatchFraming } from "./ports.ts";

const HEADER_BYTES = 28;
const CHECKED_FROM = 8;

/** The entry at one offset of a log. */
export interface LogEntry {
  readonly offset: number;
  /** Milliseconds since the Unix epoch, or −1 if none was given. */
  readonly timestampMs: number;
  /** The payload. Its `buffer` is at most twice as large, so keeping an entry does not keep its neighbors in memory. */
  readonly bytes: Uint8Array;
}

/** An entry that `entryBatch` encodes as a batch. */
export interface NewEntry {
  /** Must be the log end offset. */
  readonly offset: number;
  /** The payload, which is copied. */
  readonly bytes: Uint8Array;
  /** A fraction is rounded. */
  readonly timestampMs?: number;
  readonly leaderEpoch?: number;
}

/** The `OpenWalOptions.framing` for logs of batches created by {@link entryBatch}. */
export const entryFraming: BatchFraming = {
  headerBytes: HEADER_BYTES,
  frame: frameAt,
  verify: (batch) => viewOf(batch, 0).getUint32(4, true) === crc32c(batch.subarray(CHECKED_FROM)),
  // Every batch has an entry, so there are no empty batches to split.
  remainder: () => null,
};

/** Encodes an entry as a batch for `PartitionLog.appendAsLeader`. */
export function entryBatch({ offset, bytes, timestampMs: time = -1, leaderEpoch = 0 }: NewEntry): LogBatch {
  const timestampMs = typeof time === "number" ? Math.round(time) : time;
  requireIntegerIn("offset", offset, 0, Number.MAX_SAFE_INTEGER - 1);
  requireBytes("bytes", bytes);
  requireIntegerIn("timestampMs", timestampMs, -1, Number.MAX_SAFE_INTEGER - 1);
  requireIntegerIn("leaderEpoch", leaderEpoch, 0, UINT32_MAX);
  const batch = new Uint8Array(HEADER_BYTES + bytes.length);
  batch.set(bytes, HEADER_BYTES);
  const view = viewOf(batch, 0);
  view.setUint32(0, batch.length, true);
  setUint53(view, 8, offset);
  view.setUint32(16, leaderEpoch, true);
  setUint53(view, 20, timestampMs + 1);
  view.setUint32(4, crc32c(batch.subarray(CHECKED_FROM)), true);
  return { bytes: batch, baseOffset: offset, lastOffset: offset, leaderEpoch, maxTimestamp: timestampMs };
}

/** Iterates over the entries in a result of `PartitionLog.read`. */
export function* entriesIn(batches: Uint8Array): Generator<LogEntry, void, undefined> {
  requireBytes("batches", batches);
  for (let position = 0; position < batches.length;) {
    const frame = frameAt(batches, position);
    if (frame === null) throw new RangeError(`no entry at byte ${position} of the buffer`);
    const end = position + frame.sizeBytes;
    if (end > batches.length) throw new RangeError(`the buffer ends within the entry at byte ${position}`);
    const view = batches.subarray(position + HEADER_BYTES, end);
    // The `slice` of a Buffer does not copy.
    const bytes = view.length * 2 < view.buffer.byteLength ? Uint8Array.prototype.slice.call(view) : view;
    yield { offset: frame.baseOffset, timestampMs: frame.maxTimestamp, bytes };
    position = end;
  }
}

function frameAt(bytes: Uint8Array, position: number): BatchFrame | null {
  if (position + HEADER_BYTES > bytes.length) return null;
  const view = viewOf(bytes, position);
  const sizeBytes = view.getUint32(0, true);
  const offset = getUint53(view, 8);
  if (sizeBytes < HEADER_BYTES || !Number.isSafeInteger(offset)) return null;
  const leaderEpoch = view.getUint32(16, true);
  return { sizeBytes, baseOffset: offset, lastOffset: offset, leaderEpoch, maxTimestamp: getUint53(view, 20) - 1 };
}

function viewOf(bytes: Uint8Array, position: number): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset + position);
}
