import { ClientError, type Cluster, findGroup, type GroupState } from "@chronik/client";

/**
 * Looks up the group of a command with `--share`. It does not have to exist.
 *
 * @throws ClientError if a consumer group has this id, because all types of groups share one namespace.
 */
export async function findShareGroup(cluster: Cluster, group: string): Promise<GroupState> {
  const found = await findGroup(cluster, group);
  if (!found.exists || found.type === "share") return found;
  throw new ClientError("REFUSED", `group ${group} is a consumer group; omit --share, or choose another name`);
}
