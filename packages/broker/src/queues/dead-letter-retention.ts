import { ACCEPTS_DEAD_LETTERS, QUEUE_ENABLE, redriveGroupId } from "@chronik/kafka-protocol/internal";
import { ownTopicConfig } from "../config/index.ts";
import type { RedrivePositions } from "../groups/index.ts";
import { mapConcurrently } from "../map-concurrently.ts";
import { type MetadataImage, queueGroups, type TopicImage } from "../metadata/index.ts";
import type { Partition, RetentionLimit, RetentionLimits } from "../partitions/index.ts";
import type { Services } from "../requests/index.ts";
import { settingsFor } from "../share/index.ts";
import type { KeptDeadLetters } from "./findings.ts";
import type { QueueProgress } from "./queue-progress.ts";

export interface DeadLetterRetentionOptions extends Pick<Services, "image" | "options"> {
  readonly progress: Pick<QueueProgress, "positions">;
  readonly readRedrivePosition: RedrivePositions["read"];
}

/** The first dead letter that one group of a queue may not have handled. */
interface Unhandled extends KeptDeadLetters {
  readonly offset: number;
}

/** Stops the retention of a dead-letter topic at the first dead letter that has not been sent back or discarded. */
export class DeadLetterRetention implements RetentionLimits {
  readonly #options: DeadLetterRetentionOptions;
  readonly #kept = new WeakMap<Partition, KeptDeadLetters>();
  /** The queues by dead-letter topic. */
  readonly #indexes = new WeakMap<MetadataImage, Map<string | undefined, TopicImage[]>>();

  constructor(options: DeadLetterRetentionOptions) {
    this.#options = options;
  }

  /** Returns the queue whose dead letters the last check has kept from being deleted. */
  keptIn(partition: Partition): KeptDeadLetters | undefined {
    return partition.leadingEpoch === undefined ? undefined : this.#kept.get(partition);
  }

  limitOf(partition: Partition, done: (limit: RetentionLimit) => void): void {
    // A new dead letter lies after this offset, also if its queue or group appears while the others are read.
    const { highWatermark, leadingSinceEpoch } = partition;
    const queues = this.#queuesOf(partition);
    if (queues.length === 0) {
      this.#kept.delete(partition);
      return done({ offset: Number.POSITIVE_INFINITY });
    }
    const read = (queue: TopicImage, found: (unhandled: Unhandled[] | null) => void) =>
      this.#read(partition, queue, found);
    mapConcurrently(queues, read, (results) => {
      this.#kept.delete(partition);
      // Under another leadership, the offsets may name other records.
      if (results.includes(null) || partition.leadingSinceEpoch !== leadingSinceEpoch) return done({ offset: 0 });
      const [first] = results.flatMap((each) => each!).sort((a, b) => a.offset - b.offset);
      if (first === undefined || first.offset >= highWatermark) return done({ offset: highWatermark });
      done({
        offset: Math.max(first.offset, partition.startOffset),
        onReached: () => this.#kept.set(partition, first),
      });
    });
  }

  /** Returns the queues with a group that sends its dead letters to the partition's topic. */
  #queuesOf({ key, topic }: Partition): TopicImage[] {
    const image = this.#options.image();
    const configs = image.topics.get(key.topicId)?.configs;
    if (configs === undefined || !ownTopicConfig(ACCEPTS_DEAD_LETTERS, configs)) return [];
    if (ownTopicConfig(QUEUE_ENABLE, configs) === false) return [];
    return this.#indexes.getOrInsertComputed(image, () => this.#indexOf(image)).get(topic) ?? [];
  }

  #indexOf(image: MetadataImage): Map<string | undefined, TopicImage[]> {
    const index = new Map<string | undefined, TopicImage[]>();
    for (const queue of image.topics.values()) {
      const names = queueGroups(image, queue).map(({ groupId }) => this.#deadLetterTopicOf(queue, groupId));
      for (const name of new Set(names)) index.getOrInsert(name, []).push(queue);
    }
    return index;
  }

  #deadLetterTopicOf({ topicId }: TopicImage, groupId: string): string | undefined {
    const { image, options } = this.#options;
    return settingsFor(image(), options, { groupId, topicId }).deadLetters?.topic;
  }

  /** Returns null if a position cannot be read. */
  #read({ key, topic }: Partition, queue: TopicImage, done: (unhandled: Unhandled[] | null) => void): void {
    const { image, progress, readRedrivePosition } = this.#options;
    // A group that does not count for the queue has no dead letters, and would keep those of the others forever.
    progress.positions({ topicId: queue.topicId, partition: 0 }, queueGroups(image(), queue), (positions) => {
      if (positions === null) return done(null);
      const groupIds = positions
        .map(({ groupId }) => groupId)
        .filter((groupId) => this.#deadLetterTopicOf(queue, groupId) === topic);
      const read = (groupId: string, found: (offset: number | null) => void) =>
        readRedrivePosition({ ...key, groupId: redriveGroupId(queue.name, groupId) }, found);
      mapConcurrently(groupIds, read, (offsets) => {
        if (offsets.includes(null)) return done(null);
        done(groupIds.map((groupId, at) => ({ topic, queue: queue.name, groupId, offset: offsets[at]! })));
      });
    });
  }
}
