import {
  groupMetadataKey,
  groupMetadataValue,
  int32,
  int64,
  offsetCommitKey,
  offsetCommitValue,
  ProtocolError,
  VersionedCodec,
  ZERO_UUID,
} from "@chronik/kafka-protocol";
import type { CoordinatorRecord } from "../coordinator/index.ts";
import { CoordinatorError } from "../coordinator/index.ts";
import { decodeConsumerRecord, encodeConsumerRecord } from "./consumer/consumer-records.ts";
import type { ConsumerGroupRecord } from "./consumer/stored-consumer-group.ts";
import type { CommittedOffset, GroupMetadata } from "./group-metadata.ts";
import { decodeShareRecord, encodeShareRecord } from "./share/share-records.ts";
import { isShareRecord, type ShareGroupRecord } from "./share/stored-share-group.ts";

/** A decoded record of `__consumer_offsets`, which uses Kafka's formats. A null value is a tombstone. */
export type StoredRecord =
  | { readonly kind: "group"; readonly groupId: string; readonly value: GroupMetadata | null }
  | {
      readonly kind: "offset";
      readonly groupId: string;
      readonly topic: string;
      readonly partition: number;
      readonly value: CommittedOffset | null;
    }
  | ConsumerGroupRecord
  | ShareGroupRecord;

export type OffsetRecord = Extract<StoredRecord, { kind: "offset" }>;

/** Precedes the topic id in the key of an offset of a deleted topic. No topic can have such a name. */
export const DELETED_TOPIC_PREFIX = "deleted:";

/** The version that added static membership. All readers support it. */
const GROUP_VALUE_VERSION = 3;
/** The only version with an expiry time. */
const EXPIRING_OFFSET_VALUE_VERSION = 1;
/** Includes the leader epoch (KIP-320) and the topic id. */
const OFFSET_VALUE_VERSION = 4;

/** Kafka's format with two more tagged fields, which other readers skip. The tags are far above Kafka's own. */
const offsetValue = new VersionedCodec({
  name: "OffsetCommitValue",
  versions: "0-4",
  flexible: "4+",
  fields: {
    ...offsetCommitValue.codec.fields,
    lossEpoch: int32({ versions: "4+", tag: 10_000, default: -1 }),
    // The version with an expiry time has no tagged fields.
    taggedExpireTimestamp: int64({ versions: "4+", tag: 10_001, default: -1 }),
    mirroredAtMs: int64({ versions: "4+", tag: 10_002, default: -1 }),
  },
});

/** @throws ProtocolError if a string is too long for its field. */
export function encodeRecord(record: StoredRecord): CoordinatorRecord {
  if (record.kind === "group") {
    return {
      key: groupMetadataKey.encode({ group: record.groupId }),
      value: record.value === null ? null : encodeGroup(record.value),
    };
  }
  if (isShareRecord(record)) return encodeShareRecord(record);
  if (record.kind !== "offset") return encodeConsumerRecord(record);
  const { groupId, topic, partition, value } = record;
  return {
    key: offsetCommitKey.encode({ group: groupId, topic, partition }),
    value: value === null ? null : encodeOffset(value),
  };
}

/**
 * Returns null for an unknown record type, such as one of another group protocol. The result does not reference the
 * record's bytes.
 *
 * @throws CoordinatorError INVALID_RECORD if the record is corrupt.
 */
export function decodeRecord(record: CoordinatorRecord): StoredRecord | null {
  try {
    if (offsetCommitKey.accepts(record.key)) {
      const { group, topic, partition } = offsetCommitKey.decode(record.key);
      const value = record.value === null ? null : decodeOffset(record.value);
      return { kind: "offset", groupId: group, topic, partition, value };
    }
    if (!groupMetadataKey.accepts(record.key)) return decodeConsumerRecord(record) ?? decodeShareRecord(record);
    const { group } = groupMetadataKey.decode(record.key);
    return { kind: "group", groupId: group, value: record.value === null ? null : decodeGroup(record.value) };
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
    throw new CoordinatorError("INVALID_RECORD", `a record of __consumer_offsets is corrupt: ${error.message}`, {
      cause: error,
    });
  }
}

function encodeGroup(group: GroupMetadata): Uint8Array {
  const fields = {
    protocolType: group.protocolType ?? "",
    generation: group.generationId,
    protocol: group.protocolName,
    leader: group.leaderId,
    currentStateTimestamp: group.stateSinceMs,
    members: group.members.map((member) => ({
      ...member,
      rebalanceTimeout: member.rebalanceTimeoutMs,
      sessionTimeout: member.sessionTimeoutMs,
    })),
  };
  return groupMetadataValue.encode(fields, GROUP_VALUE_VERSION);
}

function decodeGroup(bytes: Uint8Array): GroupMetadata {
  const { value } = groupMetadataValue.decode(bytes);
  if (value.members.length > 0 && value.protocol === null) {
    throw new CoordinatorError("INVALID_RECORD", "a group in __consumer_offsets has members but no protocol");
  }
  return {
    generationId: value.generation,
    protocolType: value.protocolType === "" ? null : value.protocolType,
    protocolName: value.protocol,
    leaderId: value.members.some(({ memberId }) => memberId === value.leader) ? value.leader : null,
    stateSinceMs: value.currentStateTimestamp,
    members: value.members.map((member) => ({
      memberId: member.memberId,
      groupInstanceId: member.groupInstanceId,
      clientId: member.clientId,
      clientHost: member.clientHost,
      // Version 0 has no separate rebalance timeout.
      rebalanceTimeoutMs: member.rebalanceTimeout === -1 ? member.sessionTimeout : member.rebalanceTimeout,
      sessionTimeoutMs: member.sessionTimeout,
      subscription: member.subscription.slice(),
      assignment: member.assignment.slice(),
    })),
  };
}

function encodeOffset(committed: CommittedOffset): Uint8Array {
  const expires = committed.expireTimestampMs !== -1;
  const fields = {
    offset: committed.offset,
    leaderEpoch: committed.leaderEpoch,
    metadata: committed.metadata,
    commitTimestamp: committed.commitTimestampMs,
    expireTimestamp: committed.expireTimestampMs,
    topicId: committed.topicId,
    mirroredAtMs: committed.mirroredAtMs ?? -1,
  };
  const { lossEpoch } = committed;
  if (lossEpoch === undefined) {
    return offsetValue.encode(fields, expires ? EXPIRING_OFFSET_VALUE_VERSION : OFFSET_VALUE_VERSION);
  }
  return offsetValue.encode(
    { ...fields, lossEpoch, taggedExpireTimestamp: fields.expireTimestamp },
    OFFSET_VALUE_VERSION,
  );
}

function decodeOffset(bytes: Uint8Array): CommittedOffset {
  const { value } = offsetValue.decode(bytes);
  return {
    offset: value.offset,
    topicId: value.topicId ?? ZERO_UUID,
    leaderEpoch: value.leaderEpoch,
    metadata: value.metadata,
    commitTimestampMs: value.commitTimestamp,
    expireTimestampMs: value.lossEpoch < 0 ? value.expireTimestamp : value.taggedExpireTimestamp,
    ...(value.lossEpoch >= 0 && { lossEpoch: value.lossEpoch }),
    ...(value.mirroredAtMs >= 0 && { mirroredAtMs: value.mirroredAtMs }),
  };
}
