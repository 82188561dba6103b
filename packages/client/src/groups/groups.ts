import { errorCodes, listGroups, type ResponseOf } from "@chronik/kafka-protocol";
import { type Cluster, withRetries } from "../cluster.ts";

export type ListedGroup = ResponseOf<typeof listGroups>["groups"][number];

/** The topic that stores the groups. Those in an offline partition are not listed. */
export const OFFSETS_TOPIC = "__consumer_offsets";

/**
 * Lists all groups, sorted by name. Waits for coordinators that are loading.
 *
 * @throws ClientError
 */
export async function findGroups(cluster: Cluster): Promise<ListedGroup[]> {
  // Each attempt looks up the live nodes again, because the groups of a failed node move to the others.
  const groups = await withRetries(async () =>
    Promise.all((await cluster.brokers()).map((broker) => groupsOn(cluster, broker))),
  );
  // A node that is cut off still lists the groups that have moved to others.
  const unique = new Map(groups.flat().map((group) => [group.groupId, group]));
  return [...unique.values()].sort((a, b) => (a.groupId < b.groupId ? -1 : 1));
}

/**
 * Returns whether `findGroups` may omit groups. False if the caller may not describe the topic that stores them.
 *
 * @throws ClientError
 */
export async function hasOfflineGroups(cluster: Cluster): Promise<boolean> {
  const { topics } = await cluster.describe([OFFSETS_TOPIC]);
  return topics.some(({ partitions }) => partitions.some(({ leaderId }) => leaderId < 0));
}

/**
 * Lists the groups that one broker coordinates.
 *
 * @throws ClientError
 */
export async function groupsOn(cluster: Cluster, broker: number): Promise<readonly ListedGroup[]> {
  const { errorCode, groups } = await cluster.request(broker, listGroups, {});
  if (errorCode !== errorCodes.NONE) throw cluster.responseError(listGroups, "the groups", errorCode);
  // Brokers that report no type have only classic groups.
  return groups.map((group) => ({ ...group, groupType: group.groupType.toLowerCase() || "classic" }));
}
