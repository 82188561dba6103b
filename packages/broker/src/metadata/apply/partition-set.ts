import type { TopicPartitions } from "../command.ts";

/** A set of the partitions that a command lists. */
export class PartitionSet {
  readonly #byTopic = new Map<string, Set<number>>();

  constructor(named: readonly TopicPartitions[]) {
    for (const { topicId, partitions } of named) {
      const known = this.#byTopic.get(topicId);
      if (known === undefined) this.#byTopic.set(topicId, new Set(partitions));
      // A request may name a topic thousands of times, with one partition each.
      else for (const partition of partitions) known.add(partition);
    }
  }

  has(topicId: string, partition: number): boolean {
    return this.#byTopic.get(topicId)?.has(partition) ?? false;
  }
}
