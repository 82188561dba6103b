import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import { type Scope, sleep, TaskSlot } from "@chronik/wal/internal";
import type { ShardWriter } from "../coordinator/index.ts";
import type { TopicImage } from "../metadata/index.ts";
import type { CommittedOffset } from "./group-metadata.ts";
import type { HostedGroups } from "./hosted-groups.ts";
import { inBatches } from "./record-batches.ts";
import { offsetKey, type ShardImage } from "./shard-image.ts";
import { DELETED_TOPIC_PREFIX, type OffsetRecord, type StoredRecord } from "./stored-record.ts";
import { offsetTombstone } from "./tombstones.ts";
import type { TopicNames } from "./topic-names.ts";

const RETRY_MS = 1000;

interface DeletedOffsetsSetup {
  readonly image: ShardImage;
  readonly writer: Pick<ShardWriter<StoredRecord>, "unapplied">;
  readonly groups: Pick<HostedGroups, "append">;
  readonly topics: TopicNames;
  readonly scope: Scope;
}

/** What one key of the log will hold once the appends in flight have committed. */
interface Slot {
  readonly groupId: string;
  readonly topic: string;
  readonly partition: number;
  committed: CommittedOffset | null;
  /** The offsets of open transactions. */
  pending: CommittedOffset[];
}

/** The changes of the metadata that cause an update. */
export interface DeletionChange {
  /** The topics that were deleted just now, so that no group can have committed to a successor. */
  readonly deleted: readonly TopicImage[];
  readonly purged: readonly TopicImage[];
}

/**
 * Keeps the committed offsets of the deleted topics that wait for the backup, out of the clients' sight.
 *
 * The key of an offset has the topic's name. If the store is down, a group may commit to a new topic of that name before
 * the last restore point of the deleted one is stored. The offsets therefore move to keys with the topic's id, until the
 * topic is purged.
 *
 * The offset of an open transaction moves only once that has committed. If a commit to the new topic has superseded it
 * by then, it is among the image's displaced offsets, which a new coordinator and a restore derive from the log too.
 *
 * Invariant: one batch writes the new key and removes the old one, so every restore point has the offset.
 */
export class DeletedOffsets {
  readonly #setup: DeletedOffsetsSetup;
  /** Runs while an update is due. */
  readonly #dueUpdate: TaskSlot;
  #awaitsMarkers = false;

  constructor(setup: DeletedOffsetsSetup) {
    this.#setup = setup;
    this.#dueUpdate = new TaskSlot(setup.scope);
    setup.image.onDisplaced = () => this.#updateAfter(0);
    // The previous coordinator may not have finished.
    if (setup.image.deletedOffsets.size > 0 || setup.image.displaced.size > 0 || setup.topics.deleted?.().size)
      this.#updateAfter(0);
  }

  /** Whether an offset that is stored under a topic's name belongs to a deleted topic. */
  hides(topic: string, offset: CommittedOffset): boolean {
    return this.#ownerOf(topic, offset, []) !== undefined;
  }

  /** Yields the ids of the deleted topics that have an offset in an open transaction. */
  *inTransactions(): Iterable<string> {
    for (const offsets of this.#setup.image.displacedPending.values()) yield* offsets.map(({ value }) => value.topicId);
    for (const { pending } of this.#setup.image.groups.values()) {
      for (const [topic, partitions] of pending) {
        for (const { value } of [...partitions.values()].flatMap((holders) => [...holders.values()])) {
          const owner = value && this.#ownerOf(topic, value, []);
          if (owner) yield owner.topicId;
        }
      }
    }
  }

  /** Must be called before an offset is written, which could replace one that has yet to move. */
  beforeCommit(): void {
    if (this.#dueUpdate.isRunning) this.update();
  }

  transactionEnded(): void {
    if (this.#awaitsMarkers) this.update();
  }

  /** Moves the offsets of the deleted topics, and removes those of the purged ones. */
  update({ deleted, purged }: DeletionChange = { deleted: [], purged: [] }): void {
    if (this.#setup.scope.isClosed) return;
    this.#dueUpdate.cancel();
    this.#awaitsMarkers = false;
    const { image, topics } = this.#setup;
    const byName = topics.deleted?.() ?? new Map<string, readonly TopicImage[]>();
    const isPurged = (topic: string, { topicId, commitTimestampMs }: CommittedOffset) =>
      purged.some((each) =>
        topicId === ZERO_UUID
          ? each.name === topic && commitTimestampMs <= each.deleted!.timeMs
          : each.topicId === topicId,
      );
    const changes = new Map<string, Map<OffsetRecord, StoredRecord[]>>();
    /** The records are written in one batch. */
    const write = (first: OffsetRecord, ...rest: StoredRecord[]) =>
      changes.getOrInsertComputed(first.groupId, () => new Map()).set(first, rest);
    const keptIds = new Set([...byName.values()].flat().map(({ topicId }) => topicId));
    const inFlight = this.#unapplied().filter(({ record }) => record.topic.startsWith(DELETED_TOPIC_PREFIX));
    const moved = new Map([
      ...image.deletedOffsets,
      ...inFlight.map(({ record }) => [offsetKey(record), record] as const),
    ]);
    // These come first, because an offset that is still under the topic's name is later.
    for (const [key, record] of image.displaced) {
      const { topicId } = record.value;
      if (keptIds.has(topicId) && !covers(moved.get(key), record.value)) write(record);
      // This node's metadata may lack the deletion as yet.
      const isNeeded = keptIds.has(topicId) || topics.nameOf(topicId) !== undefined;
      if (!isNeeded || covers(image.deletedOffsets.get(key), record.value)) image.displaced.delete(key);
    }
    for (const slot of this.#slots(new Set([...byName.keys(), ...purged.map(({ name }) => name)]))) {
      const { groupId, topic, partition, committed, pending } = slot;
      const tombstone = offsetTombstone(groupId, topic, partition);
      const all = committed === null ? pending : [committed, ...pending];
      if (all.length > 0 && all.every((offset) => isPurged(topic, offset))) {
        write(tombstone);
        continue;
      }
      this.#awaitsMarkers ||= pending.length > 0 && all.some((offset) => this.hides(topic, offset));
      const topicId = committed && this.#ownerOf(topic, committed, deleted)?.topicId;
      if (!topicId) continue;
      // The record version with an expiry time has no topic id.
      const value = { ...committed, topicId, expireTimestampMs: -1 };
      const copy = { ...tombstone, topic: DELETED_TOPIC_PREFIX + topicId, value };
      // A tombstone would also discard the offsets of open transactions.
      if (pending.length > 0) write(copy);
      else write(copy, tombstone);
    }
    for (const { groupId, topic, partition, value } of moved.values()) {
      // This node's metadata may be older than the previous coordinator's, and lack the deletion.
      if (value === null || keptIds.has(value.topicId) || topics.nameOf(value.topicId) !== undefined) continue;
      write(offsetTombstone(groupId, topic, partition));
    }
    for (const [groupId, records] of changes) this.#append(groupId, records);
  }

  #append(groupId: string, records: ReadonlyMap<OffsetRecord, readonly StoredRecord[]>): void {
    for (const batch of inBatches([...records.keys()])) {
      const all = batch.flatMap((first) => [first, ...records.get(first)!]);
      this.#setup.groups.append(groupId, all, (error) => {
        if (error !== errorCodes.NONE) this.#updateAfter(RETRY_MS);
      });
    }
  }

  #updateAfter(delayMs: number): void {
    this.#dueUpdate.startIfIdle(sleep(delayMs), () => this.update());
  }

  /** An offset has no topic id if it was committed with a retention time, or by an early version. */
  #ownerOf(topic: string, offset: CommittedOffset, justDeleted: readonly TopicImage[]): TopicImage | undefined {
    const { topics } = this.#setup;
    const candidates = topics.deleted?.().get(topic);
    if (candidates === undefined) return undefined;
    if (offset.topicId !== ZERO_UUID) return candidates.find(({ topicId }) => topicId === offset.topicId);
    const mayBeLater = topics.idOf(topic) !== undefined && !justDeleted.includes(candidates.at(-1)!);
    const owner = candidates.find(({ deleted }) => offset.commitTimestampMs <= deleted!.timeMs);
    return owner ?? (mayBeLater ? undefined : candidates.at(-1));
  }

  /** Returns the keys of the topics with these names. */
  #slots(names: ReadonlySet<string>): Iterable<Slot> {
    const slots = new Map<string, Slot>();
    const slotOf = (groupId: string, topic: string, partition: number): Slot => {
      const key = offsetKey({ groupId, topic, partition });
      return slots.getOrInsertComputed(key, () => ({ groupId, topic, partition, committed: null, pending: [] }));
    };
    for (const [groupId, { offsets, pending }] of this.#setup.image.groups) {
      for (const topic of new Set([...offsets.keys(), ...pending.keys()])) {
        if (!names.has(topic)) continue;
        for (const [partition, offset] of offsets.get(topic) ?? [])
          slotOf(groupId, topic, partition).committed = offset;
        for (const [partition, holders] of pending.get(topic) ?? []) {
          slotOf(groupId, topic, partition).pending = [...holders.values()].flatMap(({ value }) => value ?? []);
        }
      }
    }
    for (const { record, isTransactional } of this.#unapplied()) {
      if (!names.has(record.topic)) continue;
      const slot = slotOf(record.groupId, record.topic, record.partition);
      if (isTransactional) slot.pending.push(record.value!);
      else Object.assign(slot, { committed: record.value, pending: [] });
    }
    return slots.values();
  }

  #unapplied(): { readonly record: OffsetRecord; readonly isTransactional: boolean }[] {
    return this.#setup.writer
      .unapplied()
      .flatMap(({ records, producer }) =>
        records.flatMap((record) => (record.kind === "offset" ? { record, isTransactional: producer !== null } : [])),
      );
  }
}

/** Whether the record has this commit, or a later one. */
function covers(record: OffsetRecord | undefined, { commitTimestampMs, offset }: CommittedOffset): boolean {
  if (!record?.value) return false;
  const laterMs = record.value.commitTimestampMs - commitTimestampMs;
  return laterMs > 0 || (laterMs === 0 && record.value.offset === offset);
}
