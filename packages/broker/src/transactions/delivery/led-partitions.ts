import { errorCodes } from "@chronik/kafka-protocol";
import { type MetadataImage, OFFSETS_TOPIC, type TopicId, topicNamed } from "../../metadata/index.ts";
import type { Partition, TopicPartition, TransactionEnd } from "../../partitions/index.ts";
import type { Timers } from "../../ports.ts";
import type { DeletedOutcomes } from "./deleted-outcomes.ts";
import type { EndTransaction, MarkerPosition } from "./ports.ts";

export interface LedPartitionsOptions {
  readonly timers: Timers;
  readonly image: () => MetadataImage;
  readonly replica: (topicId: TopicId, partition: number) => Partition | undefined;
  /** Default: no deleted topic is kept. */
  readonly deleted?: Pick<DeletedOutcomes, "record">;
  readonly groups: {
    /** Like `Partition.endTransaction`, for a partition of `__consumer_offsets`. */
    endTransaction(partition: number, end: TransactionEnd, done: (error: number) => void): void;
  };
}

/**
 * Writes markers to the partitions that this node leads. Markers for `__consumer_offsets` go through the group
 * coordinator.
 */
export class LedPartitions implements EndTransaction {
  readonly #options: LedPartitionsOptions;

  constructor(options: LedPartitionsOptions) {
    this.#options = options;
  }

  /** Returns undefined if this node does not lead the partition. */
  leadingEpoch(at: TopicPartition): number | undefined {
    return this.replica(at)?.leadingEpoch;
  }

  /** Returns the current end of the partition's log, or undefined if this node does not lead the partition. */
  endPosition(at: TopicPartition): MarkerPosition | undefined {
    const partition = this.replica(at);
    if (partition?.leadingEpoch === undefined) return undefined;
    const { key, leadingEpoch, replica } = partition;
    return { topicId: key.topicId, leaderEpoch: leadingEpoch, offset: replica.logEndOffset };
  }

  endTransaction(at: TopicPartition, end: TransactionEnd, done: (error: number) => void): void {
    const { timers, image, groups, deleted } = this.#options;
    // The coordinator may not know yet that the name now belongs to another topic.
    if (deleted?.record(at.topic, end, done)) return;
    const replica = this.replica(at);
    if (replica === undefined) {
      const isThere = topicNamed(image(), at.topic)?.partitions[at.partition] !== undefined;
      const error = isThere ? errorCodes.NOT_LEADER_OR_FOLLOWER : errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
      return timers.defer(() => done(error));
    }
    if (at.topic !== OFFSETS_TOPIC) return replica.endTransaction(end, done);
    groups.endTransaction(at.partition, end, (error) => done(forCoordinator(error)));
  }

  replica({ topic, partition }: TopicPartition): Partition | undefined {
    const topicId = this.#options.image().topicIdByName.get(topic);
    return topicId === undefined ? undefined : this.#options.replica(topicId, partition);
  }
}

/** Reports an unavailable group coordinator to the transaction coordinator as a partition without a leader. */
function forCoordinator(error: number): number {
  switch (error) {
    case errorCodes.COORDINATOR_NOT_AVAILABLE:
    case errorCodes.COORDINATOR_LOAD_IN_PROGRESS:
    case errorCodes.NOT_COORDINATOR:
      return errorCodes.NOT_LEADER_OR_FOLLOWER;
    default:
      return error;
  }
}
