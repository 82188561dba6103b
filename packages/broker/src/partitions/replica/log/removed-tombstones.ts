/*
 * When compaction removes tombstones or a transaction marker, it flags the remaining batch with a delete horizon of 0.
 * It does so only after all replicas have them, so a follower that receives such a batch is either starting from an
 * empty log or has lost data.
 *
 * A replica that is restored from a snapshot holds a key's old value, fetches the compacted remainder of the log, and
 * would never see the deletion. A restored snapshot looks like a crash, so only the flag shows that the replica must
 * fetch its whole log again. Apache Kafka's compaction leaves no such flag in an imported log.
 */
import { type BatchHeader, hasDeleteHorizon, readBatchHeader, verifyBatchCrc } from "@chronik/kafka-protocol";

export const TOMBSTONES_REMOVED_MS = 0;

/** A producer can set any horizon, but cannot omit records. */
export function hasRemovedTombstones(header: BatchHeader): boolean {
  const { attributes, baseTimestamp, recordsCount, lastOffsetDelta } = header;
  return hasDeleteHorizon(attributes) && baseTimestamp === TOMBSTONES_REMOVED_MS && recordsCount <= lastOffsetDelta;
}

/**
 * Checks batches that are to follow records from the replica's disk or from another leader.
 *
 * @throws If the replica could otherwise keep a deleted key, or keep an ended transaction open.
 */
export function requireAllTombstones(batches: Uint8Array): void {
  for (let position = 0; position < batches.length;) {
    const read = readBatchHeader(batches, position);
    // The log rejects corrupt batches, and the follower fetches them again.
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
