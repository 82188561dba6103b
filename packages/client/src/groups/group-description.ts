import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { readShareOffsets } from "../share/admin-offsets.ts";
import { readOffsetGaps } from "../topics/offset-gaps.ts";
import { findAvailableOffsets } from "../topics/offsets.ts";
import { keyOf, type TopicPartition } from "../topics/partitions.ts";
import { consumedTopics, type PartitionLag, readLags } from "./group-lag.ts";
import { committedOn, type GroupOffset } from "./group-offsets.ts";
import {
  type GroupCoordinatorLink,
  type GroupView,
  ownersOf,
  readGroupView,
  UNKNOWN_GROUP_STATE,
} from "./group-view.ts";

export interface GroupDescription extends GroupView {
  readonly group: string;
  /** `member` is the owner of the partition, and always null in a share group. */
  readonly partitions: readonly (PartitionLag & { readonly member: string | null })[];
}

/** @throws ClientError if the group does not exist. */
export async function describeGroup(cluster: Cluster, group: string): Promise<GroupDescription> {
  const found = await findGroup(cluster, group);
  const { exists, type, state, members } = found;
  if (!exists) throw unknownGroup(group);
  const owners = ownersOf(found);
  const existing = await findPartitionsOf(cluster, consumedTopics(found));
  const [lags] = await readLags(
    [found],
    existing,
    (wanted, timestamp) => {
      const online = wanted.filter(({ isOnline }) => isOnline);
      return findAvailableOffsets(cluster, online, timestamp);
    },
    (consumed) => readOffsetGaps(cluster, consumed),
  );
  const partitions = lags!.map((each) => ({ ...each, member: owners.get(keyOf(each)) ?? null }));
  return { group, type, state, members, partitions };
}

export function unknownGroup(group: string): ClientError {
  return new ClientError("REFUSED", `group ${group} does not exist; list the groups with chronik groups list`);
}

/** Omits deleted topics, and those that the client may not describe. */
async function findPartitionsOf(
  cluster: Cluster,
  names: readonly string[],
): Promise<(TopicPartition & { readonly isOnline: boolean })[]> {
  const { topics } = await cluster.describe(names);
  return topics.flatMap(({ name, partitions }) =>
    partitions.map(({ partitionIndex, leaderId }) => ({
      topic: name!,
      partition: partitionIndex,
      isOnline: leaderId >= 0,
    })),
  );
}

/** A group as reported by its coordinator. */
export interface GroupState extends GroupView {
  /** False if the coordinator does not know the group and has no offsets for it. */
  readonly exists: boolean;
  readonly coordinator: number;
  readonly committed: readonly GroupOffset[];
}

/**
 * Retries while the coordinator is unavailable or moving.
 *
 * @throws ClientError
 */
export function findGroup(cluster: Cluster, group: string): Promise<GroupState> {
  return withRetries(async () => {
    const coordinator = await cluster.coordinatorOf(group);
    const link = linkTo(cluster, coordinator, group);
    const view = await readGroupView(link, group);
    const committed =
      view.type === "share" ? await readShareOffsets(link, group) : await committedOn(cluster, coordinator, group);
    return { ...view, exists: view.state !== UNKNOWN_GROUP_STATE || committed.length > 0, coordinator, committed };
  });
}

/** Returns the connection to a known coordinator, for `readGroupView` and `readShareOffsets`. */
export function linkTo(cluster: Cluster, coordinator: number, group: string): GroupCoordinatorLink {
  return {
    request: (api, body, versionMax) => cluster.request(coordinator, api, body, { versionMax }),
    check: (api, result) => cluster.checkResponse(api, `group ${group}`, result),
  };
}
