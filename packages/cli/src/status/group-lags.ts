import {
  ClientError,
  type Cluster,
  consumedTopics,
  type GroupPositions,
  groupsOn,
  type ListedGroup,
  linkTo,
  OFFSETS_TOPIC,
  offsetsOnLeader,
  type ReplicatedPartition,
  readGroupView,
  readLags,
  readOffsetGaps,
  shareOffsetsOn,
  within,
} from "@chronik/client";
import { errorCodes, offsetFetch } from "@chronik/kafka-protocol";
import type { ClusterStatus } from "./cluster-status.ts";

interface Group extends GroupPositions {
  readonly group: string;
}

type GroupsStatus = Pick<ClusterStatus, "groups" | "groupsError">;

const TIMEOUT_MS = 5000;

/**
 * Returns each group's lag, largest first. Returns the reason instead if a request fails, for example during a leader
 * change, or if a partition that is offline or being restored hides groups or lag. Health does not depend on lag.
 */
export async function readGroupLags(
  cluster: Cluster,
  nodes: readonly number[],
  partitions: readonly ReplicatedPartition[],
): Promise<GroupsStatus> {
  const offline = new Set(partitions.filter(({ leader }) => leader === null).map(({ topic }) => topic));
  if (offline.has(OFFSETS_TOPIC)) return hiddenBy(OFFSETS_TOPIC);
  try {
    const groups = (await within(TIMEOUT_MS, Promise.all(nodes.map((node) => readGroupsOn(cluster, node))))).flat();
    const unreadable = groups.flatMap(consumedTopics).find((topic) => offline.has(topic));
    if (unreadable !== undefined) return hiddenBy(unreadable);
    const found = await within(
      TIMEOUT_MS,
      readLags(
        groups,
        partitions,
        (wanted, timestamp) => readOffsets(cluster, wanted, timestamp),
        (consumed) => readOffsetGaps(cluster, consumed),
      ),
    );
    const lags = found.flatMap((own, index) => {
      return own.length === 0
        ? []
        : [{ group: groups[index]!.group, lag: own.reduce((sum, { lag }) => sum + (lag ?? 0), 0) }];
    });
    return { groups: lags.sort((a, b) => b.lag - a.lag || (a.group < b.group ? -1 : 1)) };
  } catch (error) {
    if (error instanceof ClientError) return { groups: null, groupsError: error.message };
    throw error;
  }
}

function hiddenBy(topic: string): GroupsStatus {
  return { groups: null, groupsError: `a partition of ${topic} has no leader` };
}

/** Reads the offsets and subscriptions of the groups that a node coordinates and that the client may describe. */
async function readGroupsOn(cluster: Cluster, node: number): Promise<Group[]> {
  const listed = await groupsOn(cluster, node);
  const others = listed.filter(({ groupType }) => groupType !== "share");
  // The members of a share group do not matter, because only partitions with a start offset have a lag.
  const shareGroups = [...(await shareOffsetsOn(cluster, node, listed))].map(([group, committed]): Group => {
    return { group, type: "share", committed, members: [] };
  });
  return [...shareGroups, ...(await readConsumerGroups(cluster, node, others))];
}

async function readConsumerGroups(cluster: Cluster, node: number, listed: readonly ListedGroup[]): Promise<Group[]> {
  if (listed.length === 0) return [];
  const inactive = new Set(listed.filter(({ groupState }) => groupState === "Empty").map(({ groupId }) => groupId));
  const groups = listed.map(({ groupId }) => ({ groupId, topics: null }));
  // Version 10 and later use topic ids instead of names.
  const response = await cluster.request(node, offsetFetch, { groups, requireStable: false }, { versionMax: 9 });
  const readable = response.groups.filter(({ errorCode }) => errorCode === errorCodes.NONE);
  return Promise.all(
    readable.map(async ({ groupId: group, topics }) => {
      const committed = topics.flatMap(({ name: topic, partitions }) =>
        partitions.flatMap(({ partitionIndex: partition, committedOffset: offset }) => {
          return offset < 0 ? [] : [{ topic, partition, offset }];
        }),
      );
      const members = inactive.has(group) ? [] : (await readGroupView(linkTo(cluster, node, group), group)).members;
      return { group, committed, members };
    }),
  );
}

async function readOffsets(
  cluster: Cluster,
  partitions: readonly ReplicatedPartition[],
  timestamp: number,
): Promise<ReadonlyMap<string, number>> {
  const query = { timestamp, isolation: "read_uncommitted" } as const;
  const leaders = Map.groupBy(partitions, ({ leader }) => leader!);
  const found = await Promise.all([...leaders].map(([leader, own]) => offsetsOnLeader(cluster, leader, own, query)));
  return new Map(found.flat());
}
