import { nextTurn, Scope, type Task } from "@chronik/wal/internal";
import type { Timers } from "../ports.ts";
import { storedTopics } from "./deleted-topics.ts";
import type { MetadataImage, PartitionImage, TopicImage } from "./image.ts";
import { encodePartition, encodeTopic } from "./snapshot-codec.ts";

/** Number of topics, or partitions of large topics, encoded per event loop turn: about 3 ms. */
const PARTS_PER_TURN = 500;
/** Topics with at least this many partitions are encoded one partition at a time. */
const LARGE_TOPIC_PARTITIONS = 100;

/** Encodes an image's topics incrementally before a snapshot. Encoding 10,000 at once would block for 60 ms. */
export class SnapshotParts {
  readonly #partitions = new Map<PartitionImage, Uint8Array>();
  readonly #topics = new Map<TopicImage, Uint8Array>();

  /** Calls `done` when all topics are encoded; synchronously if there are few. */
  encode(image: MetadataImage, timers: Timers, done: () => void): void {
    new Scope(timers).run(this.#encodeEach(image), done);
  }

  /** Returns a topic's encoding. A topic that has changed in the meantime is encoded now. */
  topic(topic: TopicImage): Uint8Array {
    return this.#topics.get(topic) ?? encodeTopic(topic, (partition) => this.#partition(partition));
  }

  *#encodeEach(image: MetadataImage): Task {
    let count = 0;
    for (const topic of storedTopics(image)) {
      if (topic.partitions.length >= LARGE_TOPIC_PARTITIONS) {
        for (const partition of topic.partitions) {
          this.#partitions.set(partition, encodePartition(partition));
          if (++count % PARTS_PER_TURN === 0) yield* nextTurn();
        }
      }
      this.#topics.set(topic, this.topic(topic));
      if (++count % PARTS_PER_TURN === 0) yield* nextTurn();
    }
  }

  #partition(partition: PartitionImage): Uint8Array {
    return this.#partitions.get(partition) ?? encodePartition(partition);
  }
}
