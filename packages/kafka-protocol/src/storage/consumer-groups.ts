/**
 * The `__consumer_offsets` records of consumer protocol groups (KIP-848): group metadata, target assignment, member
 * metadata and current assignment. A tombstone deletes the item that its key names.
 */
import { array, bytes, int8, int32, int64, string, struct, uuid } from "../schema/field.ts";
import { KeyCodec } from "../schema/keyed.ts";
import { VersionedCodec } from "../schema/versioned.ts";

const ofGroup = { groupId: string() } as const;
const ofMember = { groupId: string(), memberId: string() } as const;

const topicPartitions = { topicId: uuid(), partitions: array({ of: int32() }) } as const;

/** Key of the epoch of a consumer group. */
export const consumerGroupMetadataKey = new KeyCodec({ name: "ConsumerGroupMetadataKey", kinds: [3], fields: ofGroup });

/** The epoch of a consumer group. */
export const consumerGroupMetadataValue = new VersionedCodec({
  name: "ConsumerGroupMetadataValue",
  versions: "0",
  flexible: "0+",
  fields: {
    epoch: int32(),
    /** Hash of the metadata of the subscribed topics, or 0 if unknown. */
    metadataHash: int64({ tag: 0, default: 0 }),
  },
});

/** Key of the client and subscription of a consumer group member. */
export const consumerGroupMemberMetadataKey = new KeyCodec({
  name: "ConsumerGroupMemberMetadataKey",
  kinds: [5],
  fields: ofMember,
});

/** The client and subscription of a consumer group member. */
export const consumerGroupMemberMetadataValue = new VersionedCodec({
  name: "ConsumerGroupMemberMetadataValue",
  versions: "0",
  flexible: "0+",
  fields: {
    instanceId: string({ nullable: true }),
    rackId: string({ nullable: true }),
    clientId: string(),
    clientHost: string(),
    subscribedTopicNames: array({ of: string() }),
    subscribedTopicRegex: string({ nullable: true }),
    rebalanceTimeoutMs: int32({ default: -1 }),
    serverAssignor: string({ nullable: true }),
    /**
     * Set for a classic protocol member of a consumer protocol group. For other members Kafka writes an explicit null.
     */
    classicMemberMetadata: struct({
      tag: 0,
      nullable: true,
      of: {
        sessionTimeoutMs: int32(),
        supportedProtocols: array({ of: { name: string(), metadata: bytes() } }),
      },
    }),
  },
});

/** Key of the epoch of a consumer group's target assignment. */
export const consumerGroupTargetAssignmentMetadataKey = new KeyCodec({
  name: "ConsumerGroupTargetAssignmentMetadataKey",
  kinds: [6],
  fields: ofGroup,
});

/** The epoch of a consumer group's target assignment. */
export const consumerGroupTargetAssignmentMetadataValue = new VersionedCodec({
  name: "ConsumerGroupTargetAssignmentMetadataValue",
  versions: "0",
  flexible: "0+",
  fields: { assignmentEpoch: int32(), assignmentTimestamp: int64({ tag: 0, default: 0 }) },
});

/** Key of the target assignment of a consumer group member. */
export const consumerGroupTargetAssignmentMemberKey = new KeyCodec({
  name: "ConsumerGroupTargetAssignmentMemberKey",
  kinds: [7],
  fields: ofMember,
});

/** The target assignment of a consumer group member. */
export const consumerGroupTargetAssignmentMemberValue = new VersionedCodec({
  name: "ConsumerGroupTargetAssignmentMemberValue",
  versions: "0",
  flexible: "0+",
  fields: { topicPartitions: array({ of: topicPartitions }) },
});

/** Key of the current assignment of a consumer group member. */
export const consumerGroupCurrentMemberAssignmentKey = new KeyCodec({
  name: "ConsumerGroupCurrentMemberAssignmentKey",
  kinds: [8],
  fields: ofMember,
});

const ownedPartitions = {
  ...topicPartitions,
  /** For each partition, the member epoch in which it was assigned (KIP-1251). */
  assignmentEpochs: array({ tag: 0, nullable: true, default: null, of: int32() }),
} as const;

/** The current assignment of a consumer group member. */
export const consumerGroupCurrentMemberAssignmentValue = new VersionedCodec({
  name: "ConsumerGroupCurrentMemberAssignmentValue",
  versions: "0",
  flexible: "0+",
  fields: {
    memberEpoch: int32(),
    previousMemberEpoch: int32(),
    /** 0: stable; 1: must revoke partitions first; 2: waiting for other members to release partitions. */
    state: int8(),
    assignedPartitions: array({ of: ownedPartitions }),
    partitionsPendingRevocation: array({ of: ownedPartitions }),
  },
});
