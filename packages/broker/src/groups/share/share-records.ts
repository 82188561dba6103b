import {
  shareGroupCurrentMemberAssignmentKey,
  shareGroupCurrentMemberAssignmentValue,
  shareGroupMemberMetadataKey,
  shareGroupMemberMetadataValue,
  shareGroupMetadataKey,
  shareGroupMetadataValue,
  shareGroupStatePartitionMetadataKey,
  shareGroupStatePartitionMetadataValue,
  shareGroupTargetAssignmentMemberKey,
  shareGroupTargetAssignmentMemberValue,
  shareGroupTargetAssignmentMetadataKey,
  shareGroupTargetAssignmentMetadataValue,
} from "@chronik/kafka-protocol";
import type { CoordinatorRecord } from "../../coordinator/index.ts";
import { type Partitions, partitionsOf, topicPartitionsOf } from "../consumer/owned-partitions.ts";
import type { ShareAssignment, ShareGroupRecord, ShareMemberMetadata, StatePartitions } from "./stored-share-group.ts";

const VERSION = 0;

/** Encodes a record in Kafka's format. */
export function encodeShareRecord(record: ShareGroupRecord): CoordinatorRecord {
  const { kind, value } = record;
  const key = { groupId: record.groupId, memberId: "memberId" in record ? record.memberId : "" };
  switch (kind) {
    case "shareGroup":
      return { key: shareGroupMetadataKey.encode(key), value: value && shareGroupMetadataValue.encode(value, VERSION) };
    case "shareTargetEpoch": {
      const bytes = value && shareGroupTargetAssignmentMetadataValue.encode({ assignmentEpoch: value.epoch }, VERSION);
      return { key: shareGroupTargetAssignmentMetadataKey.encode(key), value: bytes };
    }
    case "sharePartitions":
      return { key: shareGroupStatePartitionMetadataKey.encode(key), value: value && encodePartitions(value) };
    case "shareMember": {
      const fields = value && { ...value, subscribedTopicNames: value.topicNames };
      const bytes = fields && shareGroupMemberMetadataValue.encode(fields, VERSION);
      return { key: shareGroupMemberMetadataKey.encode(key), value: bytes };
    }
    case "shareTarget": {
      const fields = value && { topicPartitions: topicPartitionsOf(value) };
      const bytes = fields && shareGroupTargetAssignmentMemberValue.encode(fields, VERSION);
      return { key: shareGroupTargetAssignmentMemberKey.encode(key), value: bytes };
    }
    case "shareAssignment": {
      const fields = value && { ...value, assignedPartitions: topicPartitionsOf(value.assigned) };
      const bytes = fields && shareGroupCurrentMemberAssignmentValue.encode(fields, VERSION);
      return { key: shareGroupCurrentMemberAssignmentKey.encode(key), value: bytes };
    }
  }
}

function encodePartitions({ names, initializing, initialized, deleting }: StatePartitions): Uint8Array {
  const named = (partitions: Partitions) =>
    topicPartitionsOf(partitions).map((topic) => ({ ...topic, topicName: names.get(topic.topicId)! }));
  const withoutPartitions = [...names]
    .filter(([topicId]) => ![initializing, initialized, deleting].some((topics) => topics.has(topicId)))
    .map(([topicId, topicName]) => ({ topicId, topicName, partitions: [] }));
  const fields = {
    initializingTopics: [...named(initializing), ...withoutPartitions],
    initializedTopics: named(initialized),
    deletingTopics: [...deleting].map((topicId) => ({ topicId, topicName: names.get(topicId)! })),
  };
  return shareGroupStatePartitionMetadataValue.encode(fields, VERSION);
}

/** Returns null for other record types. */
export function decodeShareRecord({ key, value }: CoordinatorRecord): ShareGroupRecord | null {
  if (shareGroupMetadataKey.accepts(key)) {
    const epoch = value && { epoch: shareGroupMetadataValue.decode(value).value.epoch };
    return { kind: "shareGroup", ...shareGroupMetadataKey.decode(key), value: epoch };
  }
  if (shareGroupTargetAssignmentMetadataKey.accepts(key)) {
    const epoch = value && { epoch: shareGroupTargetAssignmentMetadataValue.decode(value).value.assignmentEpoch };
    return { kind: "shareTargetEpoch", ...shareGroupTargetAssignmentMetadataKey.decode(key), value: epoch };
  }
  if (shareGroupStatePartitionMetadataKey.accepts(key)) {
    const partitions = value && decodePartitions(value);
    return { kind: "sharePartitions", ...shareGroupStatePartitionMetadataKey.decode(key), value: partitions };
  }
  if (shareGroupMemberMetadataKey.accepts(key)) {
    return { kind: "shareMember", ...shareGroupMemberMetadataKey.decode(key), value: value && decodeMember(value) };
  }
  if (shareGroupTargetAssignmentMemberKey.accepts(key)) {
    const target = value && partitionsOf(shareGroupTargetAssignmentMemberValue.decode(value).value.topicPartitions);
    return { kind: "shareTarget", ...shareGroupTargetAssignmentMemberKey.decode(key), value: target };
  }
  if (!shareGroupCurrentMemberAssignmentKey.accepts(key)) return null;
  const assignment = value && decodeAssignment(value);
  return { kind: "shareAssignment", ...shareGroupCurrentMemberAssignmentKey.decode(key), value: assignment };
}

function decodePartitions(bytes: Uint8Array): StatePartitions {
  const { value } = shareGroupStatePartitionMetadataValue.decode(bytes);
  const topics = [...value.initializingTopics, ...value.initializedTopics, ...value.deletingTopics];
  return {
    names: new Map(topics.map(({ topicId, topicName }) => [topicId, topicName])),
    initializing: partitionsOf(value.initializingTopics.filter(({ partitions }) => partitions.length > 0)),
    initialized: partitionsOf(value.initializedTopics),
    deleting: new Set(value.deletingTopics.map(({ topicId }) => topicId)),
  };
}

function decodeMember(bytes: Uint8Array): ShareMemberMetadata {
  const { rackId, clientId, clientHost, subscribedTopicNames } = shareGroupMemberMetadataValue.decode(bytes).value;
  return { rackId, clientId, clientHost, topicNames: subscribedTopicNames };
}

function decodeAssignment(bytes: Uint8Array): ShareAssignment {
  const { memberEpoch, previousMemberEpoch, assignedPartitions } =
    shareGroupCurrentMemberAssignmentValue.decode(bytes).value;
  return { memberEpoch, previousMemberEpoch, assigned: partitionsOf(assignedPartitions) };
}
