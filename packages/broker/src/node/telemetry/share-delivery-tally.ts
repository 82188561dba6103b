import { DeliveryCounters, type SharePartitionView } from "../../share/index.ts";

/** The deliveries of one share group from the partitions of one topic that this node leads. */
export interface TopicDeliveries {
  readonly labels: { readonly group: string; readonly topic: string };
  readonly counters: DeliveryCounters;
  inFlightCount: number;
}

const COUNTERS = Object.keys(new DeliveryCounters()) as (keyof DeliveryCounters)[];
const PARTITIONS_PER_STEP = 200;

/**
 * Sums the share partitions of each group and topic. It accumulates increases instead of current values, because a
 * counter must not decrease when one of its partitions moves to another node.
 */
export class ShareDeliveryTally {
  #topics = new Map<string, TopicDeliveries>();
  /** The values of a partition's counters that have been added. */
  readonly #added = new WeakMap<Readonly<DeliveryCounters>, DeliveryCounters>();

  topics(): Iterable<TopicDeliveries> {
    return this.#topics.values();
  }

  *read(partitions: Iterable<SharePartitionView>): Iterable<void> {
    const seen = new Map<string, TopicDeliveries>();
    let count = 0;
    for (const { key, topic, inFlightCount, counters } of partitions) {
      const id = `${topic} ${key.groupId}`;
      const sum = seen.getOrInsertComputed(id, () => ({
        labels: { group: key.groupId, topic },
        counters: this.#topics.get(id)?.counters ?? new DeliveryCounters(),
        inFlightCount: 0,
      }));
      if (!this.#topics.has(id)) this.#topics.set(id, sum);
      sum.inFlightCount += inFlightCount;
      const added = this.#added.get(counters);
      for (const name of COUNTERS) sum.counters[name] += counters[name] - (added?.[name] ?? 0);
      this.#added.set(counters, { ...counters });
      if (++count % PARTITIONS_PER_STEP === 0) yield;
    }
    this.#topics = seen;
  }
}
