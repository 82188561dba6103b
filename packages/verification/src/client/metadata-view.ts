import { errorCodes, type metadata, type ResponseOf, ZERO_UUID } from "@chronik/kafka-protocol";
import type { Endpoint } from "./ports.ts";

export interface PartitionLeader {
  readonly nodeId: number;
  /** −1 if the API version does not include it. */
  readonly epoch: number;
}

interface TopicView {
  /** The zero UUID if the API version does not include it. */
  id: string;
  readonly leaders: Map<number, PartitionLeader>;
  /** The highest leader epoch that this client has seen for each partition. */
  readonly epochs: Map<number, number>;
}

const NO_NODE = -1;

/**
 * A client's cached cluster metadata.
 *
 * Invariant: a partition's leader is never replaced by one with an older epoch (KIP-320). Otherwise metadata from a
 * lagging node would send the client back to a deposed leader.
 */
export class MetadataView {
  readonly #brokers = new Map<number, Endpoint>();
  readonly #topics = new Map<string, TopicView>();

  get brokers(): ReadonlyMap<number, Endpoint> {
    return this.#brokers;
  }

  update(response: ResponseOf<typeof metadata>): void {
    // A node that has just started may report no brokers. Keep the known ones in that case.
    if (response.brokers.length > 0) this.#brokers.clear();
    for (const { nodeId, host, port } of response.brokers) this.#brokers.set(nodeId, { host, port });
    for (const { errorCode, name, topicId, partitions } of response.topics) {
      if (errorCode !== errorCodes.NONE || name === null) continue;
      const topic = this.#topicOf(name, topicId);
      for (const { partitionIndex, leaderId, leaderEpoch } of partitions) {
        this.#lead(topic, partitionIndex, { nodeId: leaderId, epoch: leaderEpoch });
      }
    }
  }

  /** Applies a leader hint from a broker (KIP-951). */
  hint(topic: string, partition: number, leader: PartitionLeader): void {
    const known = this.#topics.get(topic);
    if (known === undefined || leader.epoch < 0) return;
    this.#lead(known, partition, leader);
  }

  addBroker(nodeId: number, endpoint: Endpoint): void {
    this.#brokers.set(nodeId, endpoint);
  }

  /** Records an observed epoch, which invalidates leaders of older epochs. */
  epochSeen(topic: string, partition: number, epoch: number): void {
    const known = this.#topics.get(topic);
    if (known !== undefined && epoch > (known.epochs.get(partition) ?? -1)) known.epochs.set(partition, epoch);
  }

  leader(topic: string, partition: number): PartitionLeader | undefined {
    const known = this.#topics.get(topic);
    const leader = known?.leaders.get(partition);
    if (known === undefined || leader === undefined || leader.nodeId === NO_NODE) return undefined;
    if (leader.epoch >= 0 && leader.epoch < (known.epochs.get(partition) ?? -1)) return undefined;
    return leader;
  }

  /** Returns 0 if the topic is unknown. */
  partitionCount(topic: string): number {
    return this.#topics.get(topic)?.leaders.size ?? 0;
  }

  topicId(topic: string): string {
    return this.#topics.get(topic)?.id ?? ZERO_UUID;
  }

  topicNameOf(topicId: string): string | undefined {
    for (const [name, { id }] of this.#topics) if (id === topicId) return name;
    return undefined;
  }

  #topicOf(name: string, id: string): TopicView {
    const known = this.#topics.get(name);
    if (known !== undefined && (known.id === id || id === ZERO_UUID)) return known;
    if (known !== undefined && known.id === ZERO_UUID) {
      known.id = id;
      return known;
    }
    // A new topic, possibly with a reused name: its epochs start over.
    const topic: TopicView = { id, leaders: new Map(), epochs: new Map() };
    this.#topics.set(name, topic);
    return topic;
  }

  #lead(topic: TopicView, partition: number, leader: PartitionLeader): void {
    const { epoch } = leader;
    if (epoch >= 0 && epoch < (topic.epochs.get(partition) ?? -1)) {
      // Ignore the stale leader, but record that the partition exists.
      if (!topic.leaders.has(partition)) topic.leaders.set(partition, { nodeId: NO_NODE, epoch });
      return;
    }
    if (epoch >= 0) topic.epochs.set(partition, epoch);
    topic.leaders.set(partition, leader);
  }
}
