import { crc32cConcat } from "@chronik/crc32c";
import { WalError } from "../errors.ts";
import { requireArray, requireBytes } from "../input/values.ts";
import type { BatchFrame, BatchFraming } from "../ports.ts";
import type { LogBatch } from "./types.ts";

/** Batches validated against the end of a log: their headers and their bytes, in order. No batch is split. */
export interface CheckedBatches {
  readonly frames: readonly BatchFrame[];
  readonly buffers: readonly Uint8Array[];
}

/**
 * Minimum size for deriving a batch's checksum from its header. Deriving it costs as much as checksumming about a
 * thousand bytes.
 */
const LARGE_BATCH_BYTES = 4 * 1024;

/** Returns the CRC-32C of valid batches without reading their records, or undefined if they are small on average. */
export function knownChecksum(framing: BatchFraming, { frames, buffers }: CheckedBatches): number | undefined {
  let totalBytes = 0;
  for (const { sizeBytes } of frames) totalBytes += sizeBytes;
  if (framing.checksum === undefined || totalBytes < frames.length * LARGE_BATCH_BYTES) return undefined;
  let checksum = 0;
  let index = 0;
  for (const bytes of buffers) {
    for (let position = 0; position < bytes.length;) {
      const { sizeBytes } = frames[index++]!;
      const batch = sizeBytes === bytes.length ? bytes : bytes.subarray(position, position + sizeBytes);
      checksum = crc32cConcat(checksum, framing.checksum(batch), sizeBytes);
      position += sizeBytes;
    }
  }
  return checksum;
}

/** A log's end offset and last leader epoch. */
export interface LogEnd {
  readonly logEndOffset: number;
  readonly lastEpoch: number;
}

/**
 * Validates batches that the leader stamped. Each header must match the accompanying metadata, because replay after a
 * crash sees only the header.
 *
 * @throws WalError `badBatch`.
 */
export function checkLeaderBatches(framing: BatchFraming, batches: readonly LogBatch[], end: LogEnd): CheckedBatches {
  requireArray("batches", batches);
  if (batches.length === 0) throw new WalError("badBatch", "there is nothing to append");
  const frames: BatchFrame[] = [];
  const buffers: Uint8Array[] = [];
  for (const batch of batches) {
    requireBytes("the bytes of each batch", batch?.bytes);
    const frame = framing.frame(batch.bytes, 0);
    if (frame?.sizeBytes !== batch.bytes.length) throw new WalError("badBatch", "not exactly one whole batch");
    const stamped =
      frame.baseOffset === batch.baseOffset &&
      frame.lastOffset === batch.lastOffset &&
      frame.leaderEpoch === batch.leaderEpoch &&
      frame.maxTimestamp === batch.maxTimestamp;
    if (!stamped)
      throw new WalError(
        "badBatch",
        "the batch header does not match the offsets, epoch or timestamp given by the leader",
      );
    frames.push(frame);
    buffers.push(batch.bytes);
  }
  requireSuccession(frames, end);
  return { frames, buffers };
}

/**
 * Validates batches received from a leader, including checksums, so that corruption does not spread.
 *
 * @param options `isIntact` skips checksums that were already verified.
 * @throws WalError `badBatch`.
 */
export function checkFollowerBatches(
  framing: BatchFraming,
  payload: Uint8Array,
  { end, isIntact = false }: { readonly end: LogEnd; readonly isIntact?: boolean },
): CheckedBatches {
  const frames = splitBatches(framing, payload);
  if (frames === null) throw new WalError("badBatch", "the payload does not consist of whole batches");
  requireSuccession(frames, end);
  let position = 0;
  for (const { sizeBytes, baseOffset } of isIntact ? [] : frames) {
    if (!framing.verify(payload.subarray(position, position + sizeBytes))) {
      throw new WalError("badBatch", `the checksum of the batch with offset ${baseOffset} does not match`);
    }
    position += sizeBytes;
  }
  return { frames, buffers: [payload] };
}

/** Returns the headers of consecutive batches, or null unless the payload is one or more whole batches. */
export function splitBatches(framing: BatchFraming, payload: Uint8Array): BatchFrame[] | null {
  const frames: BatchFrame[] = [];
  let position = 0;
  while (position < payload.length) {
    if (position + framing.headerBytes > payload.length) return null;
    const frame = framing.frame(payload, position);
    if (!frame || position + frame.sizeBytes > payload.length) return null;
    frames.push(frame);
    position += frame.sizeBytes;
  }
  return frames.length > 0 ? frames : null;
}

/** @throws WalError `badBatch` if the batches do not continue from the end of the log. */
export function requireSuccession(frames: readonly BatchFrame[], end: LogEnd): void {
  let offset = end.logEndOffset;
  let epoch = Math.max(0, end.lastEpoch);
  for (const frame of frames) {
    if (frame.baseOffset !== offset || frame.lastOffset < offset) {
      throw new WalError(
        "badBatch",
        `offsets ${frame.baseOffset} to ${frame.lastOffset} do not follow offset ${offset - 1}`,
      );
    }
    if (frame.leaderEpoch < epoch) {
      throw new WalError("badBatch", `leader epoch ${frame.leaderEpoch} is older than the preceding epoch ${epoch}`);
    }
    offset = frame.lastOffset + 1;
    epoch = frame.leaderEpoch;
  }
}
