import { nodeClock } from "@chronik/common";
import type { MetadataResponse } from "@chronik/kafka-protocol";

type TopicMetadata = MetadataResponse["topics"][number];
type PartitionMetadata = TopicMetadata["partitions"][number];

interface KnownPartition {
  readonly metadata: PartitionMetadata;
  /** Since when every response has reported a lower epoch. */
  contradictedAtMs: number | null;
}

/** Epochs do go back if a whole cluster is restored from a backup. This is long enough to ask several nodes. */
const ROLLBACK_MS = 5000;

/** Remembers the highest leader epoch of each partition, so that a lagging node cannot bring back an old leader. */
export class LeaderEpochs {
  /** By topic name. A topic that is created again has another id, and its epochs start again. */
  readonly #topics = new Map<string | null, { topicId: string; partitions: Map<number, KnownPartition> }>();

  /** Returns the response with each outdated partition replaced, and whether there was one. */
  merge(response: MetadataResponse): { readonly merged: MetadataResponse; readonly isOutdated: boolean } {
    const nowMs = nodeClock.monotonicMs();
    let isOutdated = false;
    const topics = response.topics.map((topic) => {
      if (topic.partitions.length === 0) return topic;
      const all = this.#partitionsOf(topic);
      const partitions = topic.partitions.map((metadata) => {
        const known = all.get(metadata.partitionIndex);
        if (known !== undefined && known.metadata.leaderEpoch > metadata.leaderEpoch) {
          known.contradictedAtMs ??= nowMs;
          const isRollback = nowMs - known.contradictedAtMs >= ROLLBACK_MS;
          isOutdated ||= !isRollback;
          if (!isRollback) return known.metadata;
        }
        all.set(metadata.partitionIndex, { metadata, contradictedAtMs: null });
        return metadata;
      });
      return { ...topic, partitions };
    });
    return { merged: { ...response, topics }, isOutdated };
  }

  #partitionsOf({ name, topicId }: TopicMetadata): Map<number, KnownPartition> {
    const known = this.#topics.get(name);
    if (known !== undefined && known.topicId === topicId) return known.partitions;
    const partitions = new Map<number, KnownPartition>();
    this.#topics.set(name, { topicId, partitions });
    return partitions;
  }
}
