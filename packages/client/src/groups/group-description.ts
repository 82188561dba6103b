import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { findOffsets, LATEST } from "../topics/offsets.ts";
import { comparePartitions, keyOf, type TopicPartition } from "../topics/partitions.ts";
import { type CommittedOffset, committedOn } from "./group-offsets.ts";
import { type GroupCoordinatorLink, type GroupView, readGroupView, UNKNOWN_GROUP_STATE } from "./group-view.ts";

export interface GroupDescription extends GroupView {
  readonly group: string;
  readonly partitions: readonly (TopicPartition & {
    /** Null if the group has not committed an offset. */
    readonly committed: number | null;
    /** Null if the partition was deleted. */
    readonly end: number | null;
    readonly lag: number | null;
    readonly member: string | null;
  })[];
}

/** @throws ClientError if the group does not exist. */
export async function describeGroup(cluster: Cluster, group: string): Promise<GroupDescription> {
  const { exists, type, state, members, committed } = await findGroup(cluster, group);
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
  return { group, type, state, members, partitions };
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

/** A group as reported by its coordinator. */
export interface GroupState extends GroupView {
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
    const view = await readGroupView(linkTo(cluster, coordinator, group), group);
    const committed = await committedOn(cluster, coordinator, group);
    return { ...view, exists: view.state !== UNKNOWN_GROUP_STATE || committed.length > 0, coordinator, committed };
  });
}

function linkTo(cluster: Cluster, coordinator: number, group: string): GroupCoordinatorLink {
  return {
    request: (api, body, versionMax) => cluster.request(coordinator, api, body, { versionMax }),
    check: (api, result) => cluster.checkResponse(api, `group ${group}`, result),
  };
}
