import { deleteGroups, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import type { OffsetSpec } from "../topics/offset-spec.ts";
import { resolveOffsets } from "../topics/offsets.ts";
import { findPartitions, keyOf } from "../topics/partitions.ts";
import { findGroup, type GroupState, unknownGroup } from "./group-description.ts";
import type { CommittedOffset } from "./group-offsets.ts";

export interface OffsetReset {
  readonly to: OffsetSpec;
  /** If empty, all topics for which the group has committed offsets. */
  readonly topics: readonly string[];
  readonly partition?: number | undefined;
}

/** The offset to commit for one partition. */
export interface PlannedOffset extends CommittedOffset {
  /** The current committed offset, or null if there is none. */
  readonly from: number | null;
}

/**
 * Computes the offsets of a reset without changing anything. `commitOffsets` applies them.
 *
 * @throws ClientError if the group has members, or if it has no offsets and no topic is given.
 */
export async function planOffsetReset(cluster: Cluster, group: string, reset: OffsetReset): Promise<PlannedOffset[]> {
  const { committed } = await findInactiveGroup(cluster, group);
  if (reset.topics.length === 0 && committed.length === 0) throw unknownGroup(group);
  const topics = reset.topics.length > 0 ? reset.topics : [...new Set(committed.map(({ topic }) => topic))];
  const all = (await Promise.all(topics.map((topic) => findPartitions(cluster, topic)))).flat();
  const partitions = all.filter(({ partition }) => reset.partition === undefined || partition === reset.partition);
  const targets = await resolveOffsets(cluster, partitions, reset.to);
  const before = new Map(committed.map((each) => [keyOf(each), each.offset]));
  return partitions.map((each) => {
    return { ...each, from: before.get(keyOf(each)) ?? null, offset: targets.get(keyOf(each))! };
  });
}

/** @throws ClientError if the group has members, which would overwrite a reset with their own positions. */
export async function findInactiveGroup(cluster: Cluster, group: string): Promise<GroupState> {
  const found = await findGroup(cluster, group);
  if (found.members.length === 0) return found;
  const message = `group ${group} has active members (${found.members.length}); stop them before resetting its offsets`;
  throw new ClientError("REFUSED", message);
}

/**
 * Deletes a group and its offsets. Returns the coordinator's error, or null.
 *
 * @throws ClientError if the coordinator cannot be found or reached.
 */
export async function removeGroup(cluster: Cluster, group: string): Promise<ClientError | null> {
  const { results } = await cluster.request(await cluster.coordinatorOf(group), deleteGroups, { groupsNames: [group] });
  const { errorCode, errorMessage } = results[0]!;
  if (errorCode === errorCodes.NONE) return null;
  if (errorCode === errorCodes.GROUP_ID_NOT_FOUND) return unknownGroup(group);
  return cluster.responseError(deleteGroups, `group ${group}`, errorCode, errorMessage);
}
