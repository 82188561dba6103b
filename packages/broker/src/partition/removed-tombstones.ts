/*
 * Compaction leaves a trace where it removes tombstones or the marker of a transaction: the batch that stays has a delete horizon of 0. It removes them
 * only when all replicas have them. So a follower that is sent such a batch is being filled anew, or has lost what it once had (ADR 40).
 */
import { type BatchHeader, hasDeleteHorizon, readBatchHeader, verifyBatchCrc } from "@chronik/kafka-protocol";

export const TOMBSTONES_REMOVED_MS = 0;

/** A producer may set any horizon, but cannot leave out records. */
export function hasRemovedTombstones(header: BatchHeader): boolean {
  const { attributes, baseTimestamp, recordsCount, lastOffsetDelta } = header;
  return hasDeleteHorizon(attributes) && baseTimestamp === TOMBSTONES_REMOVED_MS && recordsCount <= lastOffsetDelta;
}

/**
 * For batches that are to follow records which a replica has found on its disk, or has from another leader.
 *
 * @throws Where it could keep a key that was deleted, or a transaction open that has ended.
 */
export function requireAllTombstones(batches: Uint8Array): void {
  for (let position = 0; position < batches.length; ) {
    const read = readBatchHeader(batches, position);
    // The log refuses what is damaged, and the follower asks again.
    if (!read.ok) return;
    const { baseOffset, lastOffsetDelta, sizeBytes } = read.header;
    if (hasRemovedTombstones(read.header) && verifyBatchCrc(batches, position)) {
      SIMULATION: globalThis.chronikSometimes?.("a follower has missed tombstones that the leader has removed");
      const lastOffset = baseOffset + lastOffsetDelta;
      throw new Error(`the log may hold deleted keys: the leader has removed tombstones up to offset ${lastOffset}`);
    }
    position += sizeBytes;
  }
}
