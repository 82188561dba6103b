/** Derives the groups' progress in one topic from a backup of the coordinators' logs. It keeps no other state. */

import { type BatchHeader, decodeRecords, offsetCommitKey, ZERO_UUID } from "@chronik/kafka-protocol";
import { outsideGaps } from "@chronik/kafka-protocol/internal";
import type { GroupProgress, PartitionProgress } from "../../backup/index.ts";
import { loggedBatch } from "../../coordinator/index.ts";
import { firstLostOffset, type TopicImage } from "../../metadata/index.ts";
import { DELIVERY_STATES, decodeStateRecord, type ShareState, StoredStates } from "../../share/index.ts";
import type { CommittedOffset } from "../group-metadata.ts";
import { rewound } from "../lost-offsets.ts";
import { offsetKey, ShardImage } from "../shard-image.ts";
import { decodeRecord, type OffsetRecord } from "../stored-record.ts";

/** A topic in a restore point. */
export interface ReplayedTopic extends Pick<TopicImage, "topicId" | "name" | "partitions" | "deleted"> {
  /** The end of each partition. No position is later, because new records may get the offsets from there on. */
  readonly endOffsets: readonly number[];
}

interface StoredBatch {
  readonly header: BatchHeader;
  readonly bytes: Uint8Array;
}

/** Replays one partition of `__consumer_offsets`. */
export class OffsetsReplay {
  readonly #topic: ReplayedTopic;
  readonly #image = new ShardImage();

  constructor(topic: ReplayedTopic) {
    this.#topic = topic;
  }

  /** Applies the next batch. Throws if a record is corrupt. */
  add({ header, bytes }: StoredBatch): void {
    const batch = loggedBatch(header, decodeRecords(bytes));
    if (batch === null) return;
    if (batch.kind === "end") return this.#image.applyEnd(batch.end);
    for (const stored of batch.records) {
      const record = offsetCommitKey.accepts(stored.key) ? decodeRecord(stored) : null;
      if (record?.kind !== "offset") continue;
      const { groupId, topic, partition, value } = record;
      const group = this.#image.groups.get(groupId);
      const supersedes =
        group?.offsets.get(topic)?.has(partition) ||
        group?.pending.get(topic)?.has(partition) ||
        this.#image.deletedOffsets.has(offsetKey(record));
      if (supersedes || (value !== null && this.#isOfTopic(topic, value))) this.#image.apply(record, batch.producer);
    }
  }

  /** @param committed The producers whose open transactions are committed. The others are aborted. */
  finish(committed: readonly number[]): GroupProgress[] {
    for (const producerId of committed) {
      this.#image.applyEnd({ producerId, producerEpoch: 0, coordinatorEpoch: 0, result: "commit" });
    }
    const groups = new Map<string, Map<number, CommittedOffset>>();
    // A deletion moves the offsets to other keys. Of two commits, the later one counts, or else the one not moved.
    const add = ({ groupId, topic, partition, value }: Omit<OffsetRecord, "kind">) => {
      if (value === null || !this.#isOfTopic(topic, value)) return;
      const offsets = groups.get(groupId) ?? new Map<number, CommittedOffset>();
      if (value.commitTimestampMs < (offsets.get(partition)?.commitTimestampMs ?? Number.NEGATIVE_INFINITY)) return;
      groups.set(groupId, offsets.set(partition, value));
    };
    for (const record of this.#image.deletedOffsets.values()) add(record);
    for (const record of this.#image.displaced.values()) add(record);
    for (const [groupId, { offsets }] of this.#image.groups) {
      for (const [topic, values] of offsets) {
        for (const [partition, value] of values) add({ groupId, topic, partition, value });
      }
    }
    return Array.from(groups, ([groupId, offsets]) => ({
      groupId,
      isShareGroup: false,
      partitions: [...offsets].flatMap(([partition, value]) => this.#progressOf(partition, value)),
    }));
  }

  /** Without a topic id, a commit after the deletion is for a new topic of the same name. */
  #isOfTopic(name: string, { topicId, commitTimestampMs }: CommittedOffset): boolean {
    const topic = this.#topic;
    if (topicId !== ZERO_UUID) return topicId === topic.topicId;
    return name === topic.name && commitTimestampMs <= (topic.deleted?.timeMs ?? Number.POSITIVE_INFINITY);
  }

  #progressOf(partition: number, committed: CommittedOffset): PartitionProgress[] {
    const image = this.#topic.partitions[partition];
    if (image === undefined) return [];
    const offset = Math.min(rewound(committed, image).offset, this.#topic.endOffsets[partition]!);
    return [{ partition, offset, metadata: committed.metadata, batches: [] }];
  }
}

/** Replays all partitions of `__share_group_state`, one after the other. */
export class ShareStateReplay {
  readonly #topic: ReplayedTopic;
  readonly #states = new StoredStates();

  constructor(topic: ReplayedTopic) {
    this.#topic = topic;
  }

  /** Applies the next batch. Throws if a record is corrupt. */
  add({ header, bytes }: StoredBatch): void {
    const batch = loggedBatch(header, decodeRecords(bytes));
    for (const stored of batch?.kind === "records" ? batch.records : []) {
      const record = decodeStateRecord(stored);
      if (record?.key.topicId === this.#topic.topicId) this.#states.apply(record);
    }
  }

  finish(): GroupProgress[] {
    const groups = new Map<string, Map<number, ShareState>>();
    for (const { key, state } of this.#states.byKey.values()) {
      groups.getOrInsertComputed(key.groupId, () => new Map()).set(key.partition, state);
    }
    return Array.from(groups, ([groupId, states]) => ({
      groupId,
      isShareGroup: true,
      partitions: this.#topic.partitions.map(({ partition }) => this.#progressOf(partition, states.get(partition))),
    }));
  }

  /** A partition without state was added after the group had begun to use the topic, so it starts at offset 0. */
  #progressOf(partition: number, state: ShareState | undefined): PartitionProgress {
    if (state === undefined) return { partition, offset: 0, metadata: "", batches: [] };
    const { partitions, endOffsets } = this.#topic;
    const endOffset = Math.min(endOffsets[partition]!, firstLostOffset(partitions[partition]!, state.leaderEpoch));
    // The coordinator would count a gap as completed records.
    const batches = state.batches.flatMap((batch) =>
      outsideGaps(partitions[partition]!.restoreGaps, batch.firstOffset, Math.min(batch.lastOffset + 1, endOffset)).map(
        (part) => ({
          ...batch,
          firstOffset: part.firstOffset,
          lastOffset: part.endOffset - 1,
          ...(batch.deliveryState === DELIVERY_STATES.acquired && { deliveryState: DELIVERY_STATES.available }),
        }),
      ),
    );
    return { partition, offset: Math.min(state.startOffset, endOffset), metadata: "", batches };
  }
}
