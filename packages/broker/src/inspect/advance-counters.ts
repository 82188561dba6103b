/**
 * Moves the counters of a metadata image past every value that a lost part of its history may have used (ADR 42).
 * Clients, partition logs and transaction markers remember those values, and reject or misread lower or reused ones.
 */

import type { MetadataImage } from "../metadata/index.ts";
import { applyStopMirrorTopics, INDEX_GAP, mapPartitions, SCHEMA_ID_GAP } from "../metadata/index.ts";

/**
 * Number of leader epochs that a recovery or an import skips. Epochs are 32-bit integers, which allows 20,000 such
 * gaps. A coordinator epoch is the leader epoch of a partition of an internal topic, so it is covered too.
 */
export const LEADER_EPOCH_GAP = 100_000;
/** Protects metadata from before 0.2, whose producer ids do not follow the clock. */
const PRODUCER_ID_GAP = 2 ** 32;

/** Returns the image with advanced counters. `lastIndex` is the index of the last entry in the metadata log. */
export function advanceCounters(image: MetadataImage, lastIndex: number): MetadataImage {
  // The lost part may have promoted a mirror topic, whose own records would then be mixed with those of the source.
  const reason = "this cluster's metadata was recovered, and may be outdated";
  const stopped = applyStopMirrorTopics(image, {
    kind: "stopMirrorTopics",
    topicIds: [...image.topics.keys()],
    reason,
  });
  const advanced = mapPartitions(stopped.image, (partition) => ({
    ...partition,
    leaderEpoch: partition.leaderEpoch + LEADER_EPOCH_GAP,
    // Every log entry can change a partition once.
    partitionEpoch: partition.partitionEpoch + INDEX_GAP,
  }));
  const { nextProducerId, highestSchemaId } = image;
  return {
    ...advanced,
    appliedIndex: lastIndex + INDEX_GAP,
    nextProducerId: nextProducerId + PRODUCER_ID_GAP,
    ...(highestSchemaId !== undefined && { highestSchemaId: Math.min(highestSchemaId + SCHEMA_ID_GAP, 2 ** 31 - 1) }),
  };
}
