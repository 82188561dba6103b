import { ZERO_UUID } from "@chronik/kafka-protocol";
import type { LoggedEnd, ShardState, TransactionalProducer } from "../coordinator/index.ts";
import { type ByPartition, removeFrom, setIn } from "./by-partition.ts";
import { type ConsumerGroupRecord, StoredConsumerGroup } from "./consumer/stored-consumer-group.ts";
import type { CommittedOffset, GroupMetadata } from "./group-metadata.ts";
import { applyShareRecord, isShareRecord, type StoredShareGroup } from "./share/stored-share-group.ts";
import { DELETED_TOPIC_PREFIX, type OffsetRecord, type StoredRecord } from "./stored-record.ts";

/** The stored state of one group. */
export interface StoredGroup {
  /** Classic protocol state. Null if the group only stores offsets or uses the consumer protocol. */
  metadata: GroupMetadata | null;
  /** Consumer protocol state. If `metadata` is not null, it is left over from a conversion and has no effect. */
  consumer: StoredConsumerGroup | null;
  readonly offsets: ByPartition<CommittedOffset>;
  /** Offsets of open transactions, by producer id. Inner maps are never empty. */
  readonly pending: ByPartition<Map<number, PendingOffset>>;
}

/** Returns the number of members, whichever protocol they use. */
export function memberCountOf({ metadata, consumer }: StoredGroup): number {
  if (consumer === null) return metadata?.members.length ?? 0;
  // An entry without metadata is what remains of a removed member after a partial write.
  return [...consumer.members.values()].filter((member) => member.metadata !== null).length;
}

/** Identifies the key of an offset record. */
export function offsetKey({ groupId, topic, partition }: Omit<OffsetRecord, "kind" | "value">): string {
  return `${topic} ${partition} ${groupId}`;
}

/** An offset that takes effect when its transaction commits. */
export interface PendingOffset {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  /** Position of the record among all applied records. */
  readonly position: number;
  /** Null once a later record has taken effect and superseded this one. */
  value: CommittedOffset | null;
}

/** An offset under the key that it has once its topic is deleted. */
export interface MovedOffset extends OffsetRecord {
  readonly value: CommittedOffset;
}

/**
 * State of one `__consumer_offsets` partition, built from its committed records.
 *
 * Invariant: among the committed offsets of a partition, the last one in log order is visible, regardless of when its
 * transaction committed. Compaction keeps the last record of a key, so it does not change the state.
 */
export class ShardImage implements ShardState<StoredRecord> {
  /** Share groups have no offsets here, and are not among {@link groups}. */
  readonly shareGroups = new Map<string, StoredShareGroup>();
  /** The offsets of deleted topics, by their keys. They belong to no group. See `deleted-offsets.ts`. */
  readonly deletedOffsets = new Map<string, OffsetRecord>();
  /**
   * The committed offsets that an offset of another topic of the same name has superseded, by their new keys.
   * Compaction removes their records, so `DeletedOffsets` writes them again, and then deletes them here.
   */
  readonly displaced = new Map<string, MovedOffset>();
  /** Like {@link displaced}, for the offsets of open transactions, by producer id. */
  readonly displacedPending = new Map<number, MovedOffset[]>();
  readonly #groups = new Map<string, StoredGroup>();
  /** Pending offsets of all groups, by producer id. */
  readonly #pending = new Map<number, Set<PendingOffset>>();
  #newestStampMs = Number.NEGATIVE_INFINITY;
  #position = 0;
  /** Called when the last stored state of a group is removed. */
  onForgotten: ((groupId: string) => void) | null = null;
  /** Called when {@link displaced} gets an offset. */
  onDisplaced: (() => void) | null = null;

  get groups(): ReadonlyMap<string, StoredGroup> {
    return this.#groups;
  }

  /** The latest timestamp in any record; -Infinity if there is none. */
  get newestStampMs(): number {
    return this.#newestStampMs;
  }

  apply(record: StoredRecord, producer: TransactionalProducer | null): void {
    this.#position++;
    const { groupId } = record;
    if (record.kind === "group") this.#applyGroup(groupId, record.value);
    else if (isShareRecord(record)) applyShareRecord(this.shareGroups, record);
    else if (record.kind !== "offset") this.#applyConsumer(record);
    else if (record.topic.startsWith(DELETED_TOPIC_PREFIX)) this.#applyDeleted(record);
    else if (record.value === null) this.#removeOffset(groupId, record.topic, record.partition);
    else {
      const offset = { ...record, value: record.value, position: this.#position };
      if (producer === null) this.#show(offset, offset.value);
      else this.#hold(offset, producer.producerId);
      this.#newestStampMs = Math.max(this.#newestStampMs, offset.value.commitTimestampMs);
    }
  }

  applyEnd({ producerId, result }: LoggedEnd): void {
    const ended = this.#pending.get(producerId) ?? [];
    this.#pending.delete(producerId);
    for (const offset of ended) {
      const { groupId, topic, partition, value } = offset;
      const { pending } = this.#group(groupId);
      const holders = pending.get(topic)!.get(partition)!;
      holders.delete(producerId);
      if (holders.size === 0) removeFrom(pending, topic, partition);
      if (result === "commit" && value !== null) this.#show(offset, value);
      else this.#forgetIfEmpty(groupId);
    }
    if (result === "commit") for (const offset of this.displacedPending.get(producerId) ?? []) this.#displace(offset);
    this.displacedPending.delete(producerId);
  }

  /** Makes the offset visible and supersedes pending offsets from earlier records. */
  #show({ groupId, topic, partition, position }: PendingOffset, value: CommittedOffset): void {
    const { offsets, pending } = this.#group(groupId);
    const earlier = offsets.get(topic)?.get(partition);
    if (isOfOtherTopic(earlier, value)) this.#displace(movedOffset(groupId, partition, earlier));
    setIn(offsets, topic, partition, value);
    for (const [producerId, other] of pending.get(topic)?.get(partition) ?? []) {
      if (other.position < position) this.#supersede(other, producerId, value);
    }
  }

  #supersede(offset: PendingOffset, producerId: number, successor: CommittedOffset): void {
    const { groupId, partition, value } = offset;
    offset.value = null;
    if (!isOfOtherTopic(value, successor)) return;
    const displaced = this.displacedPending.get(producerId) ?? [];
    displaced.push(movedOffset(groupId, partition, value));
    this.displacedPending.set(producerId, displaced);
  }

  #displace(offset: MovedOffset): void {
    const key = offsetKey(offset);
    const known = this.displaced.get(key)?.value;
    if (known !== undefined && known.commitTimestampMs > offset.value.commitTimestampMs) return;
    this.displaced.set(key, offset);
    this.onDisplaced?.();
  }

  /** Replaces any offset that the same transaction has for the partition. */
  #hold(offset: PendingOffset, producerId: number): void {
    const { groupId, topic, partition } = offset;
    const { pending } = this.#group(groupId);
    const holders = pending.get(topic)?.get(partition) ?? new Map<number, PendingOffset>();
    if (holders.size === 0) setIn(pending, topic, partition, holders);
    const ofProducer = this.#pending.get(producerId) ?? new Set();
    if (ofProducer.size === 0) this.#pending.set(producerId, ofProducer);
    const earlier = holders.get(producerId);
    if (earlier !== undefined) {
      ofProducer.delete(earlier);
      this.#supersede(earlier, producerId, offset.value!);
    }
    holders.set(producerId, offset);
    ofProducer.add(offset);
  }

  #applyDeleted(record: OffsetRecord): void {
    if (record.value === null) this.deletedOffsets.delete(offsetKey(record));
    else this.deletedOffsets.set(offsetKey(record), record);
  }

  #applyGroup(groupId: string, metadata: GroupMetadata | null): void {
    if (metadata !== null) {
      this.#group(groupId).metadata = metadata;
      this.#newestStampMs = Math.max(this.#newestStampMs, metadata.stateSinceMs);
      return;
    }
    const group = this.#groups.get(groupId);
    if (group === undefined) return;
    group.metadata = null;
    this.#forgetIfEmpty(groupId);
  }

  #applyConsumer(record: ConsumerGroupRecord): void {
    const { groupId } = record;
    if (record.value === null && !this.#groups.has(groupId)) return;
    const group = this.#group(groupId);
    group.consumer ??= new StoredConsumerGroup();
    group.consumer.apply(record);
    if (group.consumer.isEmpty) group.consumer = null;
    this.#forgetIfEmpty(groupId);
  }

  /** Also removes the partition's pending offsets, which precede the tombstone. */
  #removeOffset(groupId: string, topic: string, partition: number): void {
    const group = this.#groups.get(groupId);
    if (group === undefined) return;
    removeFrom(group.offsets, topic, partition);
    for (const [producerId, offset] of group.pending.get(topic)?.get(partition) ?? []) {
      const ofProducer = this.#pending.get(producerId)!;
      ofProducer.delete(offset);
      if (ofProducer.size === 0) this.#pending.delete(producerId);
    }
    removeFrom(group.pending, topic, partition);
    this.#forgetIfEmpty(groupId);
  }

  #group(groupId: string): StoredGroup {
    return this.#groups.getOrInsertComputed(groupId, () => ({
      metadata: null,
      consumer: null,
      offsets: new Map(),
      pending: new Map(),
    }));
  }

  #forgetIfEmpty(groupId: string): void {
    const { metadata, consumer, offsets, pending } = this.#groups.get(groupId)!;
    if (metadata === null && consumer === null && offsets.size === 0 && pending.size === 0) {
      this.#groups.delete(groupId);
      this.onForgotten?.(groupId);
    }
  }
}

function isOfOtherTopic(offset: CommittedOffset | null | undefined, other: CommittedOffset): offset is CommittedOffset {
  return !!offset && offset.topicId !== other.topicId && offset.topicId !== ZERO_UUID;
}

function movedOffset(groupId: string, partition: number, value: CommittedOffset): MovedOffset {
  const topic = DELETED_TOPIC_PREFIX + value.topicId;
  // The record version with an expiry time has no topic id.
  return { kind: "offset", groupId, topic, partition, value: { ...value, expireTimestampMs: -1 } };
}
