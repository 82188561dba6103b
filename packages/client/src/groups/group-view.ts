/**
 * One view of a group, whichever protocol it and its members use. Kafka describes classic groups with DescribeGroups,
 * consumer protocol groups, which may also have classic members, with ConsumerGroupDescribe, and share groups with
 * ShareGroupDescribe.
 */
import {
  type AnyApi,
  consumerGroupDescribe,
  describeGroups,
  errorCodes,
  ProtocolError,
  type RequestInputOf,
  type ResponseOf,
  shareGroupDescribe,
} from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import { decodeAssignment } from "./range-assignor.ts";

export type GroupProtocol = "classic" | "consumer" | "share";

export interface GroupMemberView {
  /** The member id. */
  readonly member: string;
  /** The `group.instance.id` of a static member. */
  readonly instance: string | null;
  readonly client: string;
  readonly host: string;
  /** Differs from the group's type while an application migrates. */
  readonly protocol: GroupProtocol;
  /**
   * The topics that the member subscribes to by name, or that the coordinator has chosen for it. While a classic group
   * rebalances, only the topics of the assigned partitions are known.
   */
  readonly topics: readonly string[];
  /** A subscription pattern that the coordinator evaluates. Classic members evaluate theirs and send the names. */
  readonly pattern: string | null;
  /** The assigned partitions. Members of a share group may have the same partition. */
  readonly partitions: readonly TopicPartition[];
}

export interface GroupView {
  readonly type: GroupProtocol;
  /** {@link UNKNOWN_GROUP_STATE} if the group does not exist. */
  readonly state: string;
  readonly members: readonly GroupMemberView[];
}

/** The caller's connection to the coordinator of a group. */
export interface GroupCoordinatorLink {
  request<Api extends AnyApi>(api: Api, body: RequestInputOf<Api>, versionMax: number): Promise<ResponseOf<Api>>;
  /** Throws the caller's own error if the result has an error code. */
  check(api: AnyApi, result: { readonly errorCode: number; readonly errorMessage: string | null }): void;
}

type DescribeApi = typeof consumerGroupDescribe | typeof shareGroupDescribe;

interface Assignment {
  readonly topicPartitions: readonly { readonly topicName: string; readonly partitions: readonly number[] }[];
}

/** The state that Kafka reports for an unknown group. */
export const UNKNOWN_GROUP_STATE = "Dead";

/** The last version that reports an unknown group without an error code. */
const DESCRIBE_GROUPS_VERSION = 5;
/** Kafka's member type for the classic protocol. */
const CLASSIC_MEMBER = 0;

/** @throws What `coordinator` throws. */
export async function readGroupView(coordinator: GroupCoordinatorLink, group: string): Promise<GroupView> {
  const classic = await readClassicGroup(coordinator, group);
  if (classic.state !== UNKNOWN_GROUP_STATE) return classic;
  const other = (await readConsumerGroup(coordinator, group)) ?? (await readShareGroup(coordinator, group));
  // If no request finds the group, it may have been converted to the classic protocol between them.
  return other ?? readClassicGroup(coordinator, group);
}

/** Returns the member id for each assigned partition, by `keyOf`. No member of a share group owns a partition. */
export function ownersOf({ type, members }: GroupView): ReadonlyMap<string, string> {
  if (type === "share") return new Map();
  return new Map(members.flatMap(({ member, partitions }) => partitions.map((each) => [keyOf(each), member] as const)));
}

async function readClassicGroup(coordinator: GroupCoordinatorLink, group: string): Promise<GroupView> {
  const found = (await coordinator.request(describeGroups, { groups: [group] }, DESCRIBE_GROUPS_VERSION)).groups[0]!;
  coordinator.check(describeGroups, found);
  // Other protocol types, such as Kafka Connect's, have their own payloads.
  const decode = <Item>(decoder: (bytes: Uint8Array) => Item[], bytes: Uint8Array) =>
    found.protocolType === "consumer" ? decodePayload(decoder, bytes) : [];
  const members = found.members.map((member): GroupMemberView => {
    const partitions = decode(decodeAssignment, member.memberAssignment);
    return {
      member: member.memberId,
      instance: member.groupInstanceId,
      client: member.clientId,
      host: member.clientHost,
      protocol: "classic",
      topics: [...new Set([...decode(decodeTopics, member.memberMetadata), ...partitions.map(({ topic }) => topic)])],
      pattern: null,
      partitions,
    };
  });
  return { type: "classic", state: found.groupState, members };
}

/** Returns null if there is no consumer protocol group with this id. */
async function readConsumerGroup(coordinator: GroupCoordinatorLink, group: string): Promise<GroupView | null> {
  const found = await describeWith(consumerGroupDescribe, coordinator, group);
  if (found === null) return null;
  const members = found.members.map((member): GroupMemberView => {
    const assigned = partitionsIn(member.assignment);
    const chosen = [...assigned, ...partitionsIn(member.targetAssignment)].map(({ topic }) => topic);
    return {
      member: member.memberId,
      instance: member.instanceId,
      client: member.clientId,
      host: member.clientHost,
      protocol: member.memberType === CLASSIC_MEMBER ? "classic" : "consumer",
      topics: [...new Set([...member.subscribedTopicNames, ...chosen])],
      pattern: member.subscribedTopicRegex || null,
      partitions: assigned,
    };
  });
  return { type: "consumer", state: found.groupState, members };
}

/** Returns null if there is no share group with this id. */
async function readShareGroup(coordinator: GroupCoordinatorLink, group: string): Promise<GroupView | null> {
  const found = await describeWith(shareGroupDescribe, coordinator, group);
  if (found === null) return null;
  const members = found.members.map((member): GroupMemberView => {
    return {
      member: member.memberId,
      instance: null,
      client: member.clientId,
      host: member.clientHost,
      protocol: "share",
      topics: member.subscribedTopicNames,
      pattern: null,
      partitions: partitionsIn(member.assignment),
    };
  });
  return { type: "share", state: found.groupState, members };
}

/** Returns null if the coordinator has no group of the API's type with this id. */
async function describeWith<Api extends DescribeApi>(
  api: Api,
  coordinator: GroupCoordinatorLink,
  group: string,
): Promise<ResponseOf<Api>["groups"][number] | null> {
  // The classic protocol allows an empty group id, but these APIs reject it.
  if (group === "") return null;
  const response = await coordinator
    .request<DescribeApi>(api, { groupIds: [group] }, api.versionMax)
    .catch(nullIfUnsupported);
  const found = response?.groups[0];
  if (found === undefined) return null;
  // Kafka returns UNSUPPORTED_VERSION if the group type is disabled.
  const { GROUP_ID_NOT_FOUND, UNSUPPORTED_VERSION } = errorCodes;
  if (found.errorCode === GROUP_ID_NOT_FOUND || found.errorCode === UNSUPPORTED_VERSION) return null;
  coordinator.check(api, found);
  return found;
}

/** Omits deleted topics, which have no name and stay assigned until the member's next heartbeat. */
function partitionsIn({ topicPartitions }: Assignment): TopicPartition[] {
  return topicPartitions
    .filter(({ topicName }) => topicName !== "")
    .flatMap(({ topicName: topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}

/** Older versions of Apache Kafka support neither ConsumerGroupDescribe nor ShareGroupDescribe. */
function nullIfUnsupported(error: unknown): null {
  if (error instanceof ClientError && error.code === "REFUSED") return null;
  throw error;
}

/** The coordinator does not validate payloads, and a member with a malformed one must not hide the group. */
function decodePayload<Item>(decode: (bytes: Uint8Array) => Item[], payload: Uint8Array): Item[] {
  try {
    return payload.length === 0 ? [] : decode(payload);
  } catch (error) {
    if (error instanceof ProtocolError || error instanceof RangeError) return [];
    throw error;
  }
}

/**
 * Reads the topics of a `ConsumerProtocolSubscription`, which come first in every version. Nothing else is parsed,
 * because `@platformatic/kafka` omits fields of the version that it declares.
 */
function decodeTopics(subscription: Uint8Array): string[] {
  const bytes = Buffer.from(subscription.buffer, subscription.byteOffset, subscription.byteLength);
  const topics: string[] = [];
  let at = 6;
  for (let count = bytes.readInt32BE(2); count > 0; count--) {
    const end = at + 2 + bytes.readUInt16BE(at);
    topics.push(bytes.toString("utf8", at + 2, end));
    at = end;
  }
  return topics;
}
