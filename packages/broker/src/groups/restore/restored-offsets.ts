import { errorCodes, ZERO_UUID } from "@chronik/kafka-protocol";
import { parseRedriveGroupId, REDRIVE_RETENTION_MS } from "@chronik/kafka-protocol/internal";
import type { GroupProgress, PartitionProgress } from "../../backup/index.ts";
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

/** Writes the offsets of a restored topic in one shard, whether or not their group exists or has members. */
export class RestoredOffsets {
  readonly #init: RestoredOffsetsInit;

  constructor(init: RestoredOffsetsInit) {
    this.#init = init;
  }

  /** Commits the offsets of the partitions that have none. Responds with 0, or with an error that a retry resolves. */
  write(topicId: string, { groupId, partitions }: GroupProgress, respond: (error: number) => void): void {
    const { image, writer, groups, stamps, topics, deleted } = this.#init;
    deleted.beforeCommit();
    const topic = topics.nameOf(topicId)!;
    const stored = image.groups.get(groupId);
    const isOfTopic = (value: CommittedOffset | null | undefined) =>
      value?.topicId === topicId || (value?.topicId === ZERO_UUID && !deleted.hides(topic, value));
    const hasOffset = ({ partition }: PartitionProgress) => isOfTopic(stored?.offsets.get(topic)?.get(partition));
    const missing = partitions.filter((each) => !hasOffset(each));
    // The last record of a partition wins, so these records would supersede a commit that is in flight or in an open
    // transaction. Leaving its partition out would lose the offset if that commit fails. Wait for the outcome instead,
    // and likewise for a tombstone, which may remove an offset of the deleted topic that has no topic id.
    const indexes = new Set(missing.map(({ partition }) => partition));
    const isInTransaction = (partition: number) =>
      [...(stored?.pending.get(topic)?.get(partition)?.values() ?? [])].some(({ value }) => isOfTopic(value));
    const conflicts = (record: StoredRecord) =>
      record.kind === "offset" &&
      record.groupId === groupId &&
      record.topic === topic &&
      (record.value === null || indexes.has(record.partition));
    if ([...indexes].some(isInTransaction) || writer.unapplied().some(({ records }) => records.some(conflicts))) {
      return respond(errorCodes.UNSTABLE_OFFSET_COMMIT);
    }
    if (missing.length === 0) return respond(errorCodes.NONE);
    groups.with(groupId, true, (group) => {
      // The group is being deleted.
      if (group!.state === "Dead") return respond(errorCodes.COORDINATOR_NOT_AVAILABLE);
      // The retention time starts again. The leader epoch is omitted, because the restored log has other epochs, and a
      // consumer would take that for a truncation.
      const commitTimestampMs = stamps.stampMs();
      const expireTimestampMs = parseRedriveGroupId(groupId) === null ? -1 : commitTimestampMs + REDRIVE_RETENTION_MS;
      const common = { topicId, leaderEpoch: -1, commitTimestampMs, expireTimestampMs };
      const records = missing.map(({ partition, offset, metadata }): StoredRecord => {
        const lossEpoch = lastLossEpoch(topics.lossesOf?.(topic, partition) ?? {});
        const value = { ...common, offset, metadata, ...(lossEpoch >= 0 && { lossEpoch }) };
        return { kind: "offset", groupId, topic, partition, value };
      });
      groups.append(groupId, records, (error) => respond(storingError(error)));
    });
  }
}
