/**
 * The `__consumer_offsets` records of share groups (KIP-932): group and member metadata, assignments, and the
 * partitions that have state in `__share_group_state`. A tombstone deletes the item that its key names.
 */
import { array, int8, int32, int64, string, uuid } from "../schema/field.ts";
import { KeyCodec } from "../schema/keyed.ts";
import { VersionedCodec } from "../schema/versioned.ts";

const ofGroup = { groupId: string() } as const;
const ofMember = { groupId: string(), memberId: string() } as const;

const topicPartitions = { topicId: uuid(), partitions: array({ of: int32() }) } as const;
const namedTopic = { topicId: uuid(), topicName: string() } as const;
const namedPartitions = { ...namedTopic, partitions: array({ of: int32() }) } as const;

/** Key of the client and subscription of a share group member. */
export const shareGroupMemberMetadataKey = new KeyCodec({
  name: "ShareGroupMemberMetadataKey",
  kinds: [10],
  fields: ofMember,
});

/** The client and subscription of a share group member. */
export const shareGroupMemberMetadataValue = new VersionedCodec({
  name: "ShareGroupMemberMetadataValue",
  versions: "0",
  flexible: "0+",
  fields: {
    rackId: string({ nullable: true }),
    clientId: string(),
    clientHost: string(),
    subscribedTopicNames: array({ of: string() }),
  },
});

/** Key of the epoch of a share group. */
export const shareGroupMetadataKey = new KeyCodec({ name: "ShareGroupMetadataKey", kinds: [11], fields: ofGroup });

/** The epoch of a share group. */
export const shareGroupMetadataValue = new VersionedCodec({
  name: "ShareGroupMetadataValue",
  versions: "0",
  flexible: "0+",
  fields: {
    epoch: int32(),
    /** Hash of the metadata of the subscribed topics, or 0 if unknown. */
    metadataHash: int64(),
  },
});

/** Key of the epoch of a share group's target assignment. */
export const shareGroupTargetAssignmentMetadataKey = new KeyCodec({
  name: "ShareGroupTargetAssignmentMetadataKey",
  kinds: [12],
  fields: ofGroup,
});

/** The epoch of a share group's target assignment. */
export const shareGroupTargetAssignmentMetadataValue = new VersionedCodec({
  name: "ShareGroupTargetAssignmentMetadataValue",
  versions: "0",
  flexible: "0+",
  fields: { assignmentEpoch: int32(), assignmentTimestamp: int64({ tag: 0, default: 0 }) },
});

/** Key of the target assignment of a share group member. */
export const shareGroupTargetAssignmentMemberKey = new KeyCodec({
  name: "ShareGroupTargetAssignmentMemberKey",
  kinds: [13],
  fields: ofMember,
});

/** The target assignment of a share group member. */
export const shareGroupTargetAssignmentMemberValue = new VersionedCodec({
  name: "ShareGroupTargetAssignmentMemberValue",
  versions: "0",
  flexible: "0+",
  fields: { topicPartitions: array({ of: topicPartitions }) },
});

/** Key of the current assignment of a share group member. */
export const shareGroupCurrentMemberAssignmentKey = new KeyCodec({
  name: "ShareGroupCurrentMemberAssignmentKey",
  kinds: [14],
  fields: ofMember,
});

/** The current assignment of a share group member. */
export const shareGroupCurrentMemberAssignmentValue = new VersionedCodec({
  name: "ShareGroupCurrentMemberAssignmentValue",
  versions: "0",
  flexible: "0+",
  fields: {
    memberEpoch: int32(),
    previousMemberEpoch: int32(),
    /** Always 0 (stable), because members do not have to revoke partitions. */
    state: int8(),
    assignedPartitions: array({ of: topicPartitions }),
  },
});

/** Key of the partitions for which a share group has state. */
export const shareGroupStatePartitionMetadataKey = new KeyCodec({
  name: "ShareGroupStatePartitionMetadataKey",
  kinds: [15],
  fields: ofGroup,
});

/** The partitions for which a share group has state. */
export const shareGroupStatePartitionMetadataValue = new VersionedCodec({
  name: "ShareGroupStatePartitionMetadataValue",
  versions: "0",
  flexible: "0+",
  fields: {
    initializingTopics: array({ of: namedPartitions }),
    initializedTopics: array({ of: namedPartitions }),
    deletingTopics: array({ of: namedTopic }),
  },
});
