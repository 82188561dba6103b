/** Reads and changes the start offsets of share groups, which take the place of committed offsets. */
import {
  alterShareGroupOffsets,
  type DescribeShareGroupOffsetsResponse,
  deleteShareGroupOffsets,
  describeShareGroupOffsets,
  errorCodes,
} from "@chronik/kafka-protocol";
import type { Cluster } from "../cluster.ts";
import type { CommittedOffset, GroupOffset } from "../groups/group-offsets.ts";
import type { GroupCoordinatorLink } from "../groups/group-view.ts";
import type { ListedGroup } from "../groups/groups.ts";
import { shareRequest } from "./share-request.ts";

/** The coordinator could not get the end offset from the partition's leader. The other partitions are unaffected. */
const LEADER_ERRORS: ReadonlySet<number> = new Set([
  errorCodes.LEADER_NOT_AVAILABLE,
  errorCodes.NETWORK_EXCEPTION,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
]);

/**
 * Returns the start offset and lag of each partition that the group has state for and the client may describe.
 *
 * @throws What `coordinator` throws.
 */
export async function readShareOffsets(coordinator: GroupCoordinatorLink, group: string): Promise<GroupOffset[]> {
  const api = describeShareGroupOffsets;
  const { groups } = await coordinator.request(api, { groups: [{ groupId: group, topics: null }] }, api.versionMax);
  return offsetsIn(groups[0]!, (status) => coordinator.check(api, status));
}

/**
 * Returns the offsets of the share groups among those that a broker has listed, by group id. Omits the groups that the
 * client may not describe, or that were deleted since.
 *
 * @throws ClientError
 */
export async function shareOffsetsOn(
  cluster: Cluster,
  broker: number,
  listed: readonly ListedGroup[],
): Promise<Map<string, GroupOffset[]>> {
  const api = describeShareGroupOffsets;
  const groups = listed
    .filter(({ groupType }) => groupType === "share")
    .map(({ groupId }) => ({ groupId, topics: null }));
  const offsets = new Map<string, GroupOffset[]>();
  if (groups.length === 0) return offsets;
  const { GROUP_AUTHORIZATION_FAILED, GROUP_ID_NOT_FOUND } = errorCodes;
  for (const found of (await cluster.request(broker, api, { groups })).groups) {
    if (found.errorCode === GROUP_AUTHORIZATION_FAILED || found.errorCode === GROUP_ID_NOT_FOUND) continue;
    offsets.set(
      found.groupId,
      offsetsIn(found, (status) => cluster.checkResponse(api, `group ${found.groupId}`, status)),
    );
  }
  return offsets;
}

function offsetsIn(
  found: DescribeShareGroupOffsetsResponse["groups"][number],
  check: (status: { readonly errorCode: number; readonly errorMessage: string | null }) => void,
): GroupOffset[] {
  check(found);
  return found.topics.flatMap(({ topicName: topic, partitions }) =>
    partitions.map(({ partitionIndex: partition, startOffset, lag, ...status }) => {
      if (LEADER_ERRORS.has(status.errorCode)) return { topic, partition, offset: null };
      check(status);
      return { topic, partition, offset: startOffset < 0 ? null : startOffset, ...(lag >= 0 && { lag }) };
    }),
  );
}

/**
 * Sets start offsets, which also discards the delivery counts. Creates the group if it does not exist.
 *
 * @throws ClientError if the coordinator rejects the change, for example because the group has members.
 */
export async function alterShareOffsets(
  cluster: Cluster,
  group: string,
  offsets: readonly CommittedOffset[],
): Promise<void> {
  if (offsets.length === 0) return;
  const api = alterShareGroupOffsets;
  const topics = [...Map.groupBy(offsets, ({ topic }) => topic)].map(([topicName, own]) => ({
    topicName,
    partitions: own.map(({ partition, offset }) => ({ partitionIndex: partition, startOffset: offset })),
  }));
  const response = await shareRequest(cluster, await cluster.coordinatorOf(group), api, { groupId: group, topics });
  cluster.checkResponse(api, `group ${group}`, response);
  for (const { topicName: topic, partitions } of response.responses) {
    for (const each of partitions) cluster.checkResponse(api, { topic, partition: each.partitionIndex }, each);
  }
}

/** @throws ClientError if the coordinator rejects the change, for example because the group has members. */
export async function deleteShareOffsets(cluster: Cluster, group: string, topics: readonly string[]): Promise<void> {
  const api = deleteShareGroupOffsets;
  const body = { groupId: group, topics: topics.map((topicName) => ({ topicName })) };
  const response = await cluster.request(await cluster.coordinatorOf(group), api, body);
  cluster.checkResponse(api, `group ${group}`, response);
  for (const each of response.responses) cluster.checkResponse(api, `topic ${each.topicName}`, each);
}
