/** Client traffic of a topic on this node. Plain numbers, because they are updated for every batch. */
export class TopicTraffic {
  readonly topic: string;
  recordsIn = 0;
  bytesIn = 0;
  bytesOut = 0;
  /** Batches received, and how many of them were not appended. */
  produced = 0;
  produceFailures = 0;
  /** Partition reads by consumers, and how many of them failed. */
  fetched = 0;
  fetchFailures = 0;

  constructor(topic: string) {
    this.topic = topic;
  }
}

export type TrafficCount = Exclude<keyof TopicTraffic, "topic">;

const COUNTS: readonly TrafficCount[] = [
  "recordsIn",
  "bytesIn",
  "bytesOut",
  "produced",
  "produceFailures",
  "fetched",
  "fetchFailures",
];

/** The traffic of all topics. Deleted topics still count toward the sums, so these never decrease. */
export class TopicTraffics {
  readonly #topics = new Map<string, TopicTraffic>();
  readonly #deleted = new TopicTraffic("");

  /** Returns a topic's counters, which outlive its local replicas. */
  of(topicId: string, topic: string): TopicTraffic {
    let traffic = this.#topics.get(topicId);
    if (traffic === undefined) {
      traffic = new TopicTraffic(topic);
      this.#topics.set(topicId, traffic);
    }
    return traffic;
  }

  topicDeleted(topicId: string): void {
    const traffic = this.#topics.get(topicId);
    if (traffic === undefined) return;
    for (const count of COUNTS) this.#deleted[count] += traffic[count];
    this.#topics.delete(topicId);
  }

  all(): Iterable<TopicTraffic> {
    return this.#topics.values();
  }

  sum(count: TrafficCount): number {
    let sum = this.#deleted[count];
    for (const traffic of this.#topics.values()) sum += traffic[count];
    return sum;
  }
}
