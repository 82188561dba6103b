import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import { parseRedriveGroupId, REDRIVE_RETENTION_MS } from "@chronik/kafka-protocol/internal";
import type { GroupProgress } from "../../backup/index.ts";
import { type ShardWriter, type StampClock, storingError } from "../../coordinator/index.ts";
import { lastLossEpoch } from "../../metadata/index.ts";
import type { DeletedOffsets } from "../deleted-offsets.ts";
import type { CommittedOffset } from "../group-metadata.ts";
import type { HostedGroups } from "../hosted-groups.ts";
import type { ShardImage } from "../shard-image.ts";
import type { StoredRecord } from "../stored-record.ts";
import type { TopicNames } from "../topic-names.ts";

export interface RestoredOffsetsInit {
  readonly image: ShardImage;
  readonly writer: Pick<ShardWriter<StoredRecord>, "unapplied">;
  readonly deleted: Pick<DeletedOffsets, "beforeCommit" | "hides">;
  readonly groups: HostedGroups;
  readonly stamps: StampClock;
  readonly topics: TopicNames;
}

/** Writes the offsets of a restored or mirrored topic in one shard, whether or not their group exists. */
export class RestoredOffsets {
  readonly #init: RestoredOffsetsInit;

  constructor(init: RestoredOffsetsInit) {
    this.#init = init;
  }

  /** Commits the offsets of the partitions that have none. Responds with 0, or with an error that a retry resolves. */
  write(topicId: string, progress: GroupProgress, respond: (error: number) => void): void {
    const stored = this.#stored(topicId, progress.groupId);
    const partitions = progress.partitions.filter(({ partition }) => !stored.has(partition));
    this.#commit(topicId, { groupId: progress.groupId, partitions }, respond);
  }

  /**
   * Replaces the offsets that a mirror has copied earlier. A group that has members here, or that has committed an
   * offset of the topic itself, has moved and is left alone. The response is then NON_EMPTY_GROUP, or
   * OFFSET_OUT_OF_RANGE if the source is ahead of it. A retry resolves any other error.
   */
  mirror(topicId: string, progress: Required<GroupProgress>, respond: (error: number) => void): void {
    const { groupId, partitions, mirroredAtMs } = progress;
    const { groups, topics } = this.#init;
    const stored = this.#stored(topicId, groupId);
    const state = groups.get(groupId)?.group.state ?? "Empty";
    const hasMembers = state !== "Empty" && state !== "Dead";
    if (hasMembers || stored.values().some((value) => value.mirroredAtMs === undefined)) {
      const isBehind = partitions.some(({ partition, offset }) => (stored.get(partition)?.offset ?? -1) < offset);
      return respond(isBehind ? errorCodes.OFFSET_OUT_OF_RANGE : errorCodes.NON_EMPTY_GROUP);
    }
    const changed = partitions.filter(({ partition, offset, metadata }) => {
      const own = stored.get(partition);
      // An offset from before a loss is served as the end of what remained, but the mirror has copied the rest again.
      const losses = topics.lossesOf?.(topics.nameOf(topicId)!, partition) ?? {};
      return own?.offset !== offset || own.metadata !== metadata || (own.lossEpoch ?? -1) !== lastLossEpoch(losses);
    });
    // A delayed request must not undo a later one, which may have been the last before the promotion.
    const isLate = changed.some(({ partition }) => (stored.get(partition)?.mirroredAtMs ?? -1) > mirroredAtMs);
    if (isLate || this.#isWriting(topicId, groupId)) return respond(errorCodes.UNSTABLE_OFFSET_COMMIT);
    this.#commit(topicId, { groupId, partitions: changed, mirroredAtMs }, respond);
  }

  /** Whether a commit is in flight, which may change an offset that seems to be current. */
  #isWriting(topicId: string, groupId: string): boolean {
    const topic = this.#init.topics.nameOf(topicId);
    const isOwn = (each: StoredRecord) => each.kind === "offset" && each.groupId === groupId && each.topic === topic;
    return this.#init.writer.unapplied().some(({ records }) => records.some(isOwn));
  }

  /** Returns the group's offsets of the topic, without those of an earlier topic of the same name. */
  #stored(topicId: string, groupId: string): ReadonlyMap<number, CommittedOffset> {
    const { image, topics, deleted } = this.#init;
    deleted.beforeCommit();
    const offsets = image.groups.get(groupId)?.offsets.get(topics.nameOf(topicId)!) ?? [];
    return new Map([...offsets].filter(([, value]) => this.#isOfTopic(topicId, value)));
  }

  #isOfTopic(topicId: string, value: CommittedOffset | null): boolean {
    const { topics, deleted } = this.#init;
    if (value?.topicId === ZERO_UUID) return !deleted.hides(topics.nameOf(topicId)!, value);
    return value?.topicId === topicId;
  }

  #commit(topicId: string, progress: Omit<GroupProgress, "isShareGroup">, respond: (error: number) => void): void {
    const { image, writer, groups, stamps, topics } = this.#init;
    const { groupId, partitions, mirroredAtMs } = progress;
    const topic = topics.nameOf(topicId)!;
    const pending = image.groups.get(groupId)?.pending.get(topic);
    // The last record of a partition wins, so these records would supersede a commit that is in flight or in an open
    // transaction. Leaving its partition out would lose the offset if that commit fails. Wait for the outcome instead,
    // and likewise for a tombstone, which may remove an offset of the deleted topic that has no topic id.
    const indexes = new Set(partitions.map(({ partition }) => partition));
    const isInTransaction = (partition: number) =>
      [...(pending?.get(partition)?.values() ?? [])].some(({ value }) => this.#isOfTopic(topicId, value));
    const conflicts = (record: StoredRecord) =>
      record.kind === "offset" &&
      record.groupId === groupId &&
      record.topic === topic &&
      (record.value === null || indexes.has(record.partition));
    if ([...indexes].some(isInTransaction) || writer.unapplied().some(({ records }) => records.some(conflicts))) {
      return respond(errorCodes.UNSTABLE_OFFSET_COMMIT);
    }
    if (partitions.length === 0) return respond(errorCodes.NONE);
    groups.with(groupId, true, (group) => {
      // The group is being deleted.
      if (group!.state === "Dead") return respond(errorCodes.COORDINATOR_NOT_AVAILABLE);
      // The retention time starts again. The leader epoch is omitted, because the copied log has other epochs, and a
      // consumer would take that for a truncation.
      const commitTimestampMs = stamps.stampMs();
      const expires = mirroredAtMs === undefined && parseRedriveGroupId(groupId) !== null;
      const expireTimestampMs = expires ? commitTimestampMs + REDRIVE_RETENTION_MS : -1;
      const origin = mirroredAtMs !== undefined && { mirroredAtMs };
      const common = { topicId, leaderEpoch: -1, commitTimestampMs, expireTimestampMs, ...origin };
      const records = partitions.map(({ partition, offset, metadata }): StoredRecord => {
        const lossEpoch = lastLossEpoch(topics.lossesOf?.(topic, partition) ?? {});
        const value = { ...common, offset, metadata, ...(lossEpoch >= 0 && { lossEpoch }) };
        return { kind: "offset", groupId, topic, partition, value };
      });
      groups.append(groupId, records, (error) => respond(storingError(error)));
    });
  }
}
