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
import type { MetadataImage, PartitionImage } from "./image.ts";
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
  const { sealed, previousVersion, tieredStartOffset } = command;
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
  const partitions = topic.partitions.with(command.partition, { ...partition, ...start, sealed });
  return accept(withStoredTopics(image, [{ ...topic, partitions }]));
}
