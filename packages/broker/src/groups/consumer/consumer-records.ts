import {
  consumerGroupCurrentMemberAssignmentKey,
  consumerGroupCurrentMemberAssignmentValue,
  consumerGroupMemberMetadataKey,
  consumerGroupMemberMetadataValue,
  consumerGroupMetadataKey,
  consumerGroupMetadataValue,
  consumerGroupTargetAssignmentMemberKey,
  consumerGroupTargetAssignmentMemberValue,
  consumerGroupTargetAssignmentMetadataKey,
  consumerGroupTargetAssignmentMetadataValue,
} from "@chronik/kafka-protocol";
import type { CoordinatorRecord } from "../../coordinator/index.ts";
import { ownProtocols } from "../group-member.ts";
import type { MemberAssignment, MemberMetadata, MemberState } from "./member.ts";
import { type OwnedPartitions, partitionsOf, topicPartitionsOf } from "./owned-partitions.ts";
import type { ConsumerGroupRecord } from "./stored-consumer-group.ts";

/** Indexed by Kafka's state codes. */
const STATES: readonly MemberState[] = ["stable", "revoking", "waiting"];
const VERSION = 0;

/** Encodes a record in Kafka's format. */
export function encodeConsumerRecord(record: ConsumerGroupRecord): CoordinatorRecord {
  const { groupId } = record;
  if (record.kind === "consumerGroup" || record.kind === "targetEpoch") return encodeEpoch(record);
  const key = { groupId, memberId: record.memberId };
  switch (record.kind) {
    case "member": {
      const { value } = record;
      return { key: consumerGroupMemberMetadataKey.encode(key), value: value && encodeMember(value) };
    }
    case "target": {
      const topicPartitions = record.value && topicPartitionsOf(record.value);
      const value = topicPartitions && consumerGroupTargetAssignmentMemberValue.encode({ topicPartitions }, VERSION);
      return { key: consumerGroupTargetAssignmentMemberKey.encode(key), value };
    }
    case "assignment": {
      const { value } = record;
      return { key: consumerGroupCurrentMemberAssignmentKey.encode(key), value: value && encodeAssignment(value) };
    }
  }
}

function encodeEpoch({
  kind,
  groupId,
  value,
}: Extract<ConsumerGroupRecord, { kind: "consumerGroup" | "targetEpoch" }>): CoordinatorRecord {
  if (kind === "consumerGroup") {
    const encoded = value && consumerGroupMetadataValue.encode({ epoch: value.epoch }, VERSION);
    return { key: consumerGroupMetadataKey.encode({ groupId }), value: encoded };
  }
  const encoded = value && consumerGroupTargetAssignmentMetadataValue.encode({ assignmentEpoch: value.epoch }, VERSION);
  return { key: consumerGroupTargetAssignmentMetadataKey.encode({ groupId }), value: encoded };
}

function encodeMember(metadata: MemberMetadata): Uint8Array {
  const { topicNames, topicRegex, assignor, classic, ...rest } = metadata;
  const fields = { ...rest, subscribedTopicNames: topicNames, subscribedTopicRegex: topicRegex };
  const classicMemberMetadata =
    classic === undefined
      ? null
      : { sessionTimeoutMs: classic.sessionTimeoutMs, supportedProtocols: classic.protocols };
  const value = { ...fields, serverAssignor: assignor, classicMemberMetadata };
  return consumerGroupMemberMetadataValue.encode(value, VERSION);
}

function encodeAssignment(assignment: MemberAssignment): Uint8Array {
  const { memberEpoch, previousMemberEpoch, state, assigned, revoking } = assignment;
  const fields = {
    memberEpoch,
    previousMemberEpoch,
    state: STATES.indexOf(state),
    assignedPartitions: ownedTopics(assigned),
    partitionsPendingRevocation: ownedTopics(revoking),
  };
  return consumerGroupCurrentMemberAssignmentValue.encode(fields, VERSION);
}

function ownedTopics(owned: OwnedPartitions) {
  return topicPartitionsOf(owned).map(({ topicId, partitions }) => {
    const epochs = owned.get(topicId)!;
    return { topicId, partitions, assignmentEpochs: partitions.map((partition) => epochs.get(partition)!) };
  });
}

/** Returns null for other record types. */
export function decodeConsumerRecord({ key, value }: CoordinatorRecord): ConsumerGroupRecord | null {
  if (consumerGroupMetadataKey.accepts(key)) {
    const epoch = value && consumerGroupMetadataValue.decode(value).value.epoch;
    const { groupId } = consumerGroupMetadataKey.decode(key);
    return { kind: "consumerGroup", groupId, value: epoch === null ? null : { epoch } };
  }
  if (consumerGroupTargetAssignmentMetadataKey.accepts(key)) {
    const epoch = value && consumerGroupTargetAssignmentMetadataValue.decode(value).value.assignmentEpoch;
    const { groupId } = consumerGroupTargetAssignmentMetadataKey.decode(key);
    return { kind: "targetEpoch", groupId, value: epoch === null ? null : { epoch } };
  }
  if (consumerGroupMemberMetadataKey.accepts(key)) {
    const { groupId, memberId } = consumerGroupMemberMetadataKey.decode(key);
    return { kind: "member", groupId, memberId, value: value && decodeMember(value) };
  }
  if (consumerGroupTargetAssignmentMemberKey.accepts(key)) {
    const { groupId, memberId } = consumerGroupTargetAssignmentMemberKey.decode(key);
    const topics = value && consumerGroupTargetAssignmentMemberValue.decode(value).value.topicPartitions;
    return { kind: "target", groupId, memberId, value: topics && partitionsOf(topics) };
  }
  if (!consumerGroupCurrentMemberAssignmentKey.accepts(key)) return null;
  const { groupId, memberId } = consumerGroupCurrentMemberAssignmentKey.decode(key);
  return { kind: "assignment", groupId, memberId, value: value && decodeAssignment(value) };
}

function decodeMember(bytes: Uint8Array): MemberMetadata {
  const { value } = consumerGroupMemberMetadataValue.decode(bytes);
  const classic = value.classicMemberMetadata;
  const protocols = ownProtocols(classic?.supportedProtocols ?? []);
  return {
    instanceId: value.instanceId,
    rackId: value.rackId,
    clientId: value.clientId,
    clientHost: value.clientHost,
    topicNames: value.subscribedTopicNames,
    topicRegex: value.subscribedTopicRegex || null,
    rebalanceTimeoutMs: value.rebalanceTimeoutMs,
    assignor: value.serverAssignor,
    // If the tagged field is absent, it decodes to a structure without protocols.
    ...(protocols.length > 0 && { classic: { sessionTimeoutMs: classic!.sessionTimeoutMs, protocols } }),
  };
}

function decodeAssignment(bytes: Uint8Array): MemberAssignment {
  const { value } = consumerGroupCurrentMemberAssignmentValue.decode(bytes);
  const { memberEpoch, previousMemberEpoch, state, assignedPartitions, partitionsPendingRevocation } = value;
  const owned = (topics: typeof assignedPartitions): OwnedPartitions =>
    new Map(
      topics
        .filter(({ partitions }) => partitions.length > 0)
        // Older Kafka versions store no assignment epochs, so the member may commit only in its current epoch.
        .map(({ topicId, partitions, assignmentEpochs: epochs }) => [
          topicId,
          new Map(partitions.map((partition, i) => [partition, epochs?.[i] ?? memberEpoch])),
        ]),
    );
  return {
    memberEpoch,
    previousMemberEpoch,
    state: STATES[state] ?? "waiting",
    assigned: owned(assignedPartitions),
    revoking: owned(partitionsPendingRevocation),
  };
}
