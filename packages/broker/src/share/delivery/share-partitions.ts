import type { Partition } from "../../partitions/index.ts";
import type { SharePartitionKey } from "../ports.ts";
import type { DeliveryPorts } from "./context.ts";
import { SharePartition } from "./share-partition.ts";
import { DeliveryCounters, type SharePartitionView } from "./view.ts";

/** Number of closed share partitions whose counters are kept, and for how long. */
const RETIRED_MAX = 1000;
const RETIRED_MS = 3_600_000;

/** A closed share partition. Its counters continue if a consumer returns under the same leader. */
interface Retired extends SharePartitionView {
  readonly counters: DeliveryCounters;
  isCurrent(): boolean;
}

export function partitionId(topicId: string, partition: number): string {
  return `${topicId}:${partition}`;
}

/** The open share partitions of a node. */
export class SharePartitions {
  readonly #ports: DeliveryPorts;
  /** By group id and {@link partitionId}. */
  readonly #groups = new Map<string, Map<string, SharePartition>>();
  /** Oldest first. */
  readonly #retired = new Map<string, Retired>();

  constructor(ports: DeliveryPorts) {
    this.#ports = ports;
  }

  find({ groupId, topicId, partition }: SharePartitionKey): SharePartition | undefined {
    return this.#groups.get(groupId)?.get(partitionId(topicId, partition));
  }

  /** Returns the share partition, and starts loading it if it is not open. This node must lead the partition. */
  open(key: SharePartitionKey, partition: Partition): SharePartition {
    const existing = this.find(key);
    if (existing !== undefined) return existing;
    const retired = this.#retired.get(retiredId(key));
    this.#retired.delete(retiredId(key));
    const counters = retired?.isCurrent() ? retired.counters : new DeliveryCounters();
    const onClosed = () => this.#remove(opened);
    const opened: SharePartition = new SharePartition({ ports: this.#ports, key, partition, counters, onClosed });
    const group = this.#groups.get(key.groupId) ?? new Map<string, SharePartition>();
    this.#groups.set(key.groupId, group.set(partitionId(key.topicId, key.partition), opened));
    return opened;
  }

  ofGroup(groupId: string): Iterable<SharePartition> {
    return this.#groups.get(groupId)?.values() ?? [];
  }

  *all(): Iterable<SharePartition> {
    for (const group of this.#groups.values()) yield* group.values();
  }

  *views(): Iterable<SharePartitionView> {
    for (const open of this.all()) if (open.isLoaded) yield open;
    for (const [id, retired] of this.#retired) {
      if (retired.isCurrent()) yield retired;
      else this.#retired.delete(id);
    }
  }

  #remove({ key, topic, counters, partition, leadingSinceEpoch, isLoaded }: SharePartition): void {
    const group = this.#groups.get(key.groupId)!;
    group.delete(partitionId(key.topicId, key.partition));
    if (group.size === 0) this.#groups.delete(key.groupId);
    const clock = this.#ports.clientClock;
    const untilMs = clock.monotonicMs() + RETIRED_MS;
    const isCurrent = () => partition.leadingSinceEpoch === leadingSinceEpoch && clock.monotonicMs() < untilMs;
    if (!isLoaded || !isCurrent()) return;
    this.#retired.set(retiredId(key), { key, topic, counters, inFlightCount: 0, isCurrent });
    if (this.#retired.size > RETIRED_MAX) this.#retired.delete(this.#retired.keys().next().value!);
  }
}

function retiredId({ groupId, topicId, partition }: SharePartitionKey): string {
  return `${partitionId(topicId, partition)}:${groupId}`;
}
