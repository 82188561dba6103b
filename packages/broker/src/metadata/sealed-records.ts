/**
 * The backup service copies the committed records of a partition to segments in the object store, and commits their
 * index here (ADR 57). A tiered partition removes only sealed records from its logs.
 *
 * Invariant: no election discards the sealed records of a tiered partition. A replica whose log does not continue them
 * empties it before it offers to lead (`replica/recovery/sealed-history.ts`), so a loss begins at their end or later.
 */

import { errorCodes } from "@chronik/kafka-protocol";
import { accept, type Outcome, reject } from "./apply/outcome.ts";
import type { SealRecords } from "./command.ts";
import { storedTopic, withStoredTopics } from "./deleted-topics.ts";
import type { LossReview, MetadataImage, PartitionImage } from "./image.ts";
import { isTiered } from "./tiered-storage.ts";

/** Returns the end of the sealed records if consumers may depend on them, and otherwise 0. */
export function tieredEndOffset({ sealed, tieredStartOffset }: PartitionImage): number {
  const endOffset = sealed?.endOffset ?? 0;
  return endOffset > (tieredStartOffset ?? Number.POSITIVE_INFINITY) ? endOffset : 0;
}

/** Forgets the sealed records unless they are tiered. The leader then seals its log again. */
export function withOnlyTieredSegments(partition: PartitionImage): PartitionImage {
  const { sealed } = partition;
  if (sealed === undefined || sealed.endOffset === tieredEndOffset(partition)) return partition;
  return { ...partition, sealed: { version: sealed.version + 1, endOffset: 0, lastEpoch: -1, index: "" } };
}

export function applySealRecords(image: MetadataImage, command: SealRecords): Outcome {
  const { sealed, previousVersion, tieredStartOffset, gapOffset } = command;
  const topic = storedTopic(image, command.topicId);
  const partition = topic?.partitions[command.partition];
  if (topic === undefined || partition?.leaderEpoch !== command.leaderEpoch) {
    return reject(image, errorCodes.NOT_LEADER_OR_FOLLOWER, "the partition has changed");
  }
  if ((partition.sealed?.version ?? 0) !== previousVersion || sealed.version <= previousVersion) {
    return reject(image, errorCodes.INVALID_UPDATE_VERSION, "the sealed records have changed");
  }
  if (sealed.endOffset < tieredEndOffset(partition)) {
    return reject(image, errorCodes.INVALID_REQUEST, "the change would discard tiered records");
  }
  const start = tieredStartOffset !== undefined && isTiered(topic.configs) && { tieredStartOffset };
  const review = gapOffset !== undefined && {
    lossReview: reviewWithGap(partition, gapOffset),
    partitionEpoch: partition.partitionEpoch + 1,
  };
  const partitions = topic.partitions.with(command.partition, { ...partition, ...start, ...review, sealed });
  return accept(withStoredTopics(image, [{ ...topic, partitions }]));
}

/**
 * Opens a loss for a gap. It is not added to `losses`: those say that offsets were reused, and would rewind consumers.
 *
 * An acknowledgment names an epoch, and must not cover a gap that was recorded after the operator listed the losses. A
 * gap begins no leader epoch, so it gets a higher one than the losses before it.
 */
function reviewWithGap({ leaderEpoch, lossReview, unclean }: PartitionImage, offset: number): LossReview {
  const { gap, ...review } = lossReview ?? { acknowledgedEpoch: -1, isOpen: false };
  const lastEpoch = Math.max(gap?.leaderEpoch ?? -1, unclean?.last?.leaderEpoch ?? -1);
  const firstOffset = Math.min(offset, gap?.firstOffset ?? offset);
  return { ...review, gap: { leaderEpoch: Math.max(leaderEpoch, lastEpoch + 1), firstOffset } };
}
