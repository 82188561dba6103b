import { consumerGroupDescribe, describeGroups, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { findOffsets, LATEST } from "../topics/offsets.ts";
import { comparePartitions, keyOf, type TopicPartition } from "../topics/partitions.ts";
import { type CommittedOffset, committedOn } from "./group-offsets.ts";
import { decodeAssignment } from "./range-assignor.ts";

export interface GroupMemberDescription {
  readonly member: string;
  readonly client: string;
  readonly host: string;
  readonly partitions: readonly TopicPartition[];
}

export interface GroupDescription {
  readonly group: string;
  readonly state: string;
  readonly members: readonly GroupMemberDescription[];
  readonly partitions: readonly (TopicPartition & {
    /** Null if the group has not committed an offset. */
    readonly committed: number | null;
    /** Null if the partition was deleted. */
    readonly end: number | null;
    readonly lag: number | null;
    readonly member: string | null;
  })[];
}

/** The state that Kafka reports for an unknown group. */
const DEAD = "Dead";

/** @throws ClientError if the group does not exist. */
export async function describeGroup(cluster: Cluster, group: string): Promise<GroupDescription> {
  const { exists, state, members, committed } = await findGroup(cluster, group);
  if (!exists) throw unknownGroup(group);
  const owners = new Map(members.flatMap((each) => each.partitions.map((owned) => [keyOf(owned), each.member])));
  const offsets = new Map(committed.map((each) => [keyOf(each), each.offset]));
  const assigned = members.flatMap(({ partitions }) => partitions);
  const topicPartitions = new Map(
    [...committed, ...assigned].map(({ topic, partition }) => [keyOf({ topic, partition }), { topic, partition }]),
  );
  const ends = await findEnds(cluster, [...topicPartitions.values()]);
  const partitions = [...topicPartitions].map(([key, topicPartition]) => {
    const offset = offsets.get(key) ?? null;
    const end = ends.get(key) ?? null;
    const lag = offset === null || end === null ? null : Math.max(end - offset, 0);
    return { ...topicPartition, committed: offset, end, lag, member: owners.get(key) ?? null };
  });
  partitions.sort(comparePartitions);
  return { group, state, members, partitions };
}

export function unknownGroup(group: string): ClientError {
  return new ClientError("REFUSED", `group ${group} does not exist; list the groups with chronik groups list`);
}

/** Omits partitions of deleted topics. */
async function findEnds(cluster: Cluster, topicPartitions: readonly TopicPartition[]): Promise<Map<string, number>> {
  if (topicPartitions.length === 0) return new Map();
  const { topics } = await cluster.describe([...new Set(topicPartitions.map(({ topic }) => topic))]);
  const existing = new Set(
    topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex }) => keyOf({ topic: name!, partition: partitionIndex })),
    ),
  );
  return findOffsets(
    cluster,
    topicPartitions.filter((topicPartition) => existing.has(keyOf(topicPartition))),
    LATEST,
  );
}

interface Members extends Pick<GroupDescription, "state" | "members"> {
  /** The group protocol. */
  readonly type: "classic" | "consumer";
}

/** A group as reported by its coordinator. */
export interface GroupState extends Members {
  /** False if the coordinator does not know the group and has no offsets for it. */
  readonly exists: boolean;
  readonly coordinator: number;
  readonly committed: readonly CommittedOffset[];
}

/**
 * Retries while the coordinator is unavailable or moving.
 *
 * @throws ClientError
 */
export function findGroup(cluster: Cluster, group: string): Promise<GroupState> {
  return withRetries(async () => {
    const coordinator = await cluster.coordinatorOf(group);
    const members = await readMembers(cluster, coordinator, group);
    const committed = await committedOn(cluster, coordinator, group);
    return { ...members, exists: members.state !== DEAD || committed.length > 0, coordinator, committed };
  });
}

async function readMembers(cluster: Cluster, coordinator: number, group: string): Promise<Members> {
  const found = (await cluster.request(coordinator, describeGroups, { groups: [group] }, { versionMax: 5 })).groups[0]!;
  cluster.checkResponse(describeGroups, `group ${group}`, found);
  if (found.groupState === DEAD)
    return (
      (await readConsumerProtocolMembers(cluster, coordinator, group)) ?? { type: "classic", state: DEAD, members: [] }
    );
  const members = found.members.map(({ memberId, clientId, clientHost, memberAssignment }) => {
    const partitions = found.protocolType === "consumer" ? decodeAssignment(memberAssignment) : [];
    return { member: memberId, client: clientId, host: clientHost, partitions };
  });
  return { type: "classic", state: found.groupState, members };
}

/** Reads the members of a group that uses the consumer protocol. Returns null for any other group. */
async function readConsumerProtocolMembers(
  cluster: Cluster,
  coordinator: number,
  group: string,
): Promise<Members | null> {
  try {
    const found = (await cluster.request(coordinator, consumerGroupDescribe, { groupIds: [group] })).groups[0]!;
    if (found.errorCode !== errorCodes.NONE) return null;
    const members = found.members.map(({ memberId, clientId, clientHost, assignment }) => ({
      member: memberId,
      client: clientId,
      host: clientHost,
      partitions: assignment.topicPartitions.flatMap(({ topicName, partitions }) =>
        partitions.map((partition) => ({ topic: topicName, partition })),
      ),
    }));
    return { type: "consumer", state: found.groupState, members };
  } catch (error) {
    // The broker does not support ConsumerGroupDescribe.
    if (error instanceof ClientError && error.code === "REFUSED") return null;
    throw error;
  }
}
