/** Undoes `deleted-offsets.ts` for a cluster that is restored with topics that had been deleted. */
import { type BatchHeader, decodeRecords, ZERO_UUID } from "@chronik/kafka-protocol";
import { type CoordinatorRecord, loggedBatch } from "../coordinator/index.ts";
import type { TopicImage } from "../metadata/index.ts";
import type { CommittedOffset } from "./group-metadata.ts";
import { inBatches } from "./record-batches.ts";
import { offsetKey, ShardImage } from "./shard-image.ts";
import { isShareRecord } from "./share/stored-share-group.ts";
import { DELETED_TOPIC_PREFIX, decodeRecord, encodeRecord, type OffsetRecord } from "./stored-record.ts";
import { offsetTombstone } from "./tombstones.ts";

/** Replays one partition of `__consumer_offsets`. */
export class RevivedOffsets {
  /** By the names that their offsets have in keys, before and after the deletion. */
  readonly #topics = new Map<string, TopicImage>();
  readonly #image = new ShardImage();

  /** @param topics Deleted topics with different names. */
  constructor(topics: readonly TopicImage[]) {
    for (const topic of topics) this.#topics.set(topic.name, topic).set(DELETED_TOPIC_PREFIX + topic.topicId, topic);
  }

  /** Applies the next batch. Throws if a record is corrupt. */
  add({ header, bytes }: { readonly header: BatchHeader; readonly bytes: Uint8Array }): void {
    const batch = loggedBatch(header, decodeRecords(bytes));
    if (batch === null) return;
    if (batch.kind === "end") return this.#image.applyEnd(batch.end);
    for (const record of batch.records.flatMap((stored) => decodeRecord(stored) ?? [])) {
      const isNeeded = record.kind === "offset" ? this.#topics.has(record.topic) : isShareRecord(record);
      if (isNeeded) this.#image.apply(record, batch.producer);
    }
  }

  /**
   * Returns the batches that move the offsets back to the topics' names, and remove those of later topics of these
   * names. Writing them twice changes nothing.
   *
   * @param committed The producers whose open transactions are committed. The others are aborted.
   */
  finish(committed: Iterable<number>): CoordinatorRecord[][] {
    const image = this.#image;
    for (const producerId of committed) {
      image.applyEnd({ producerId, producerEpoch: 0, coordinatorEpoch: 0, result: "commit" });
    }
    const records = new Map<string, OffsetRecord>();
    const write = (record: OffsetRecord) => records.set(offsetKey(record), record);
    /** The latest commit for each key under a topic's name. */
    const latest = new Map<string, CommittedOffset>();
    for (const [groupId, { offsets }] of image.groups) {
      for (const [topic, values] of offsets) {
        for (const [partition, value] of values) {
          if (this.#isOwn(topic, value)) latest.set(offsetKey({ groupId, topic, partition }), value);
          else write(offsetTombstone(groupId, topic, partition));
        }
      }
    }
    for (const { groupId, topic, partition } of image.deletedOffsets.values()) {
      write(offsetTombstone(groupId, topic, partition));
    }
    for (const moved of [...image.displaced.values(), ...image.deletedOffsets.values()]) {
      const topic = this.#topics.get(moved.topic)?.name;
      // A share group may have taken the id of a group whose offsets had all moved.
      if (topic === undefined || image.shareGroups.has(moved.groupId)) continue;
      const key = offsetKey({ ...moved, topic });
      if (moved.value!.commitTimestampMs <= (latest.get(key)?.commitTimestampMs ?? Number.NEGATIVE_INFINITY)) continue;
      latest.set(key, moved.value!);
      write({ ...moved, topic });
    }
    return inBatches([...records.values()]).map((batch) => batch.map(encodeRecord));
  }

  /** Without a topic id, a commit after the deletion is for a new topic of the same name. */
  #isOwn(name: string, { topicId, commitTimestampMs }: CommittedOffset): boolean {
    const topic = this.#topics.get(name)!;
    return topicId === ZERO_UUID ? commitTimestampMs <= topic.deleted!.timeMs : topicId === topic.topicId;
  }
}
