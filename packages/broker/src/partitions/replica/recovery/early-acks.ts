import type { NodeId } from "@chronik/raft-core";
import type { Wal } from "@chronik/wal";
import { ownTopicConfig } from "../../../config/index.ts";
import type { MetadataImage, TopicImage, UnsyncedReplica } from "../../../metadata/index.ts";
import { hasAcknowledgedEarly, isStrict, storedTopics } from "../../../metadata/index.ts";
import type { Logger } from "../../../ports.ts";

/**
 * Lists the local replicas of topics that may have acknowledged unsynced records, with their log end offsets (0 if no
 * log was recovered).
 */
export function unsyncedReplicas(
  image: Pick<MetadataImage, "topics" | "deletedTopics" | "featureLevel">,
  { self, wal }: { readonly self: NodeId; readonly wal: Pick<Wal, "partition"> },
): UnsyncedReplica[] {
  const relaxed = [...storedTopics(image)].filter(({ configs }) => hasAcknowledgedEarly(image, configs));
  return relaxed.flatMap(({ topicId, partitions }) =>
    partitions
      .filter(({ replicas }) => replicas.includes(self))
      .map(({ partition }) => {
        return { topicId, partition, endOffset: wal.partition({ topicId, partition })?.logEndOffset ?? 0 };
      }),
  );
}

/** Warns about each topic that acknowledges records before they are on disk. */
export function logEarlyAcks(logger: Logger, topics: readonly Pick<TopicImage, "name" | "configs">[]): void {
  for (const { name: topic, configs } of topics) {
    const flushMessages = ownTopicConfig("flush.messages", configs) ?? 1;
    if (isStrict(flushMessages)) continue;
    const message = "records of this topic are acknowledged before they are on disk: a crash can lose them";
    logger.warn(message, { topic, flushMessages });
  }
}

/** Logs each partition that this node leads as the last replica although a crash or a repair may have cost records. */
export function logPossibleLoss(
  logger: Logger,
  image: Pick<MetadataImage, "topics" | "featureLevel">,
  self: NodeId,
): void {
  for (const { name: topic, configs, partitions } of image.topics.values()) {
    const cause = hasAcknowledgedEarly(image, configs) ? "a crash" : "a repair";
    for (const { partition, leader, leaderEpoch, unclean } of partitions) {
      if (leader !== self || unclean?.last?.leaderEpoch !== leaderEpoch) continue;
      const message = `the last in-sync replica leads after ${cause}: acknowledged records may be lost`;
      logger.error(message, { topic, partition, leaderEpoch, endOffset: unclean.last.endOffset });
    }
  }
}
