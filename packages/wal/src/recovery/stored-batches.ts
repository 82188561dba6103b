/* Checks batches that exist only in a segment against the journal frame that refers to them. */
import { crc32c } from "@chronik/crc32c";
import { concatenate } from "../bytes.ts";
import type { StoredBatch, StoredBatches } from "../frames.ts";
import type { BatchFraming } from "../ports.ts";

/** A journal frame that refers to batches stored in a segment. */
export interface StoredFrame extends StoredBatches {
  readonly sequence: number;
  /** Offset to which the log was later truncated, or Infinity. Batches from here on may have been overwritten. */
  endOffset: number;
}

/** One batch of a frame, with the bytes that were found for it. */
export interface FoundBatch extends Omit<StoredBatch, "checksum"> {
  readonly baseOffset: number;
  /** Bytes from the start of the frame's first batch. */
  readonly start: number;
  /** Zero where the file has none. */
  readonly bytes: Uint8Array;
  /** Whether the bytes match the checksum in the journal. */
  readonly isIntact: boolean;
}

/**
 * Returns the frame's batches that no later truncation removed.
 *
 * @param read Fills the target with as many of their bytes as exist.
 */
export function findBatches(frame: StoredFrame, read: (target: Uint8Array) => void): FoundBatch[] {
  const needed = frame.batches.filter(({ lastOffset }) => lastOffset < frame.endOffset);
  const all = new Uint8Array(needed.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0));
  read(all);
  const found: FoundBatch[] = [];
  let { baseOffset } = frame;
  let start = 0;
  for (const { lastOffset, leaderEpoch, sizeBytes, checksum } of needed) {
    const bytes = all.subarray(start, start + sizeBytes);
    found.push({ baseOffset, lastOffset, leaderEpoch, sizeBytes, start, bytes, isIntact: crc32c(bytes) === checksum });
    baseOffset = lastOffset + 1;
    start += sizeBytes;
  }
  return found;
}

/** Joins the batches. A single one, which may be very large, is not copied. */
export function bytesOf(batches: readonly FoundBatch[]): Uint8Array {
  return batches.length === 1 ? batches[0]!.bytes : concatenate(batches.map(({ bytes }) => bytes));
}

/**
 * Whether a corrupt batch has the expected header and fails its own checksum, so that a reader rejects it without the
 * journal. Any other bytes could be valid batches that were never appended here, such as those of a replaced file.
 */
export function failsOwnChecksum(framing: BatchFraming, batch: FoundBatch): boolean {
  const header = framing.frame(batch.bytes, 0);
  const fields = ["baseOffset", "lastOffset", "leaderEpoch", "sizeBytes"] as const;
  return fields.every((field) => header?.[field] === batch[field]) && !framing.verify(batch.bytes);
}

/**
 * Returns the bytes that represent a corrupt batch in the recovered log. No reader accepts them. If the framing allows
 * it, their header keeps the batch's boundaries, which a repair needs after the journal is gone.
 */
export function corruptBytesOf(framing: BatchFraming, batch: FoundBatch): Uint8Array {
  if (failsOwnChecksum(framing, batch)) return batch.bytes;
  const bytes = new Uint8Array(batch.sizeBytes);
  framing.stamp?.(bytes, batch);
  return failsOwnChecksum(framing, { ...batch, bytes }) ? bytes : bytes.fill(0);
}
