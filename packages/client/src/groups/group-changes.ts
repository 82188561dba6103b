import { deleteGroups, errorCodes, offsetCommit } from "@chronik/kafka-protocol";
import { parseRedriveGroupId } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { alterShareOffsets, deleteShareOffsets } from "../share/admin-offsets.ts";
import type { OffsetSpec } from "../topics/offset-spec.ts";
import {
  describeClamps,
  describeTime,
  findTargets,
  type OffsetTarget,
  rejectPastEnd,
} from "../topics/offset-targets.ts";
import { EARLIEST, findOffsets, LATEST } from "../topics/offsets.ts";
import { keyOf, selectPartitions, topicExists } from "../topics/partitions.ts";
import { findDeniedTopic } from "../topics/permissions.ts";
import { findGroup, type GroupState, unknownGroup } from "./group-description.ts";
import { type CommittedOffset, commitOffsets, deleteCommitted, type GroupOffset } from "./group-offsets.ts";

export interface OffsetReset {
  readonly to: OffsetSpec;
  /** If empty, all topics for which the group has committed offsets. */
  readonly topics: readonly string[];
  /** If empty or omitted, all partitions. Otherwise each topic must have all of them. */
  readonly partitions?: readonly number[] | undefined;
}

/** The new offset of one partition. */
export interface PlannedOffset extends OffsetTarget {
  /** The current offset, or null if there is none. */
  readonly from: number | null;
  /** The current lag of a share group. It is read before the offsets of the log. */
  readonly lag?: number | undefined;
}

export interface ResetPlan {
  /** If false, the reset creates the group. */
  readonly exists: boolean;
  readonly offsets: readonly PlannedOffset[];
  /** Sentences to show before the reset: how the position was understood, and where it was clamped. */
  readonly notes: readonly string[];
}

/**
 * Computes the offsets of a reset without changing anything. {@link resetOffsets} applies them.
 *
 * @throws ClientError if the group has members, if it has no offsets and no topic is given, if a topic or a partition
 * does not exist, or if the position is past the end of a log.
 */
export async function planOffsetReset(cluster: Cluster, group: string, reset: OffsetReset): Promise<ResetPlan> {
  const queue = parseRedriveGroupId(group)?.topic;
  if (queue !== undefined && (await topicExists(cluster, queue))) {
    const problem = `group ${group} records which dead letters of queue ${queue} have been handled`;
    const advice = "use chronik queues redrive or chronik queues discard";
    throw new ClientError("REFUSED", `${problem}, and a reset would revive or dismiss them; ${advice}`);
  }
  const { exists, committed } = await findInactiveGroup(cluster, group);
  if (reset.topics.length === 0 && committed.length === 0) {
    throw exists ? new ClientError("REFUSED", `group ${group} has no offsets; specify a topic`) : unknownGroup(group);
  }
  const topics = [...new Set(reset.topics.length > 0 ? reset.topics : committed.map(({ topic }) => topic))];
  const partitions = await Promise.all(topics.map((topic) => selectPartitions(cluster, topic, reset.partitions ?? [])));
  const targets = await findTargets(cluster, partitions.flat(), reset.to);
  rejectPastEnd(reset.to, targets, "check the position and the partitions, or reset to the end to skip all records");
  const before = new Map(committed.map((each) => [keyOf(each), each]));
  const offsets = targets.map((each) => {
    const { offset = null, lag } = before.get(keyOf(each)) ?? {};
    return { ...each, from: offset, ...(lag !== undefined && { lag }) };
  });
  return { exists, offsets, notes: [...describeTime(reset.to), ...describeClamps(reset.to, targets)] };
}

/**
 * Checks offsets that do not come from a current plan. A coordinator accepts any offset, and a consumer replaces one
 * outside the log according to `auto.offset.reset`, which by default skips all records.
 *
 * @throws ClientError if a partition is repeated or does not exist, or if an offset is outside its log.
 */
export async function checkOffsets(cluster: Cluster, offsets: readonly CommittedOffset[]): Promise<void> {
  for (const [key, same] of Map.groupBy(offsets, keyOf)) {
    if (same.length > 1) throw new ClientError("REFUSED", `${key} is given more than once; remove all but one offset`);
  }
  for (const [topic, own] of Map.groupBy(offsets, (each) => each.topic)) {
    await selectPartitions(
      cluster,
      topic,
      own.map(({ partition }) => partition),
    );
  }
  const starts = await findOffsets(cluster, offsets, EARLIEST);
  const ends = await findOffsets(cluster, offsets, LATEST);
  for (const each of offsets) {
    const key = keyOf(each);
    const start = starts.get(key)!;
    const end = ends.get(key)!;
    if (each.offset >= start && each.offset <= end) continue;
    const message = `offset ${each.offset} is outside ${key} (${start} to ${end}); preview the reset again`;
    throw new ClientError("REFUSED", message);
  }
}

/**
 * Sets the committed offsets of a consumer group, or the start offsets of a share group.
 *
 * @param creates The kind of group to create if it does not exist. If omitted, it must exist.
 * @throws ClientError if the group has members.
 */
export async function resetOffsets(
  cluster: Cluster,
  group: string,
  offsets: readonly CommittedOffset[],
  creates?: "consumer" | "share",
): Promise<void> {
  const { exists, type } = await findInactiveGroup(cluster, group);
  if (!exists && creates === undefined) throw unknownGroup(group);
  await requireReadable(cluster, [...new Set(offsets.map(({ topic }) => topic))]);
  const isShare = (exists ? type : creates) === "share";
  await withRetries(() =>
    isShare ? alterShareOffsets(cluster, group, offsets) : commitOffsets(cluster, { group, offsets }),
  ).catch((error: unknown) => {
    const isDenied = error instanceof ClientError && error.kafkaCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
    // An ACL may have changed since the check.
    if (!isDenied || offsets.every(({ topic }) => topic === offsets[0]!.topic)) rethrowUncertain(error);
    const message = `${error.message}; the offsets of any topics that you may read were reset`;
    throw new ClientError(error.code, message, { kafkaCode: error.kafkaCode, cause: error });
  });
}

/** The coordinator authorizes each topic separately, so it would reset the others if one is denied. */
async function requireReadable(cluster: Cluster, names: readonly string[]): Promise<void> {
  if (names.length < 2) return;
  const denied = await findDeniedTopic(cluster, names, "READ");
  if (denied) throw cluster.responseError(offsetCommit, `topic ${denied}`, errorCodes.TOPIC_AUTHORIZATION_FAILED);
}

/**
 * Returns the offsets that {@link deleteOffsets} would delete.
 *
 * @throws ClientError if the group has no offsets for one of the topics, or if its members prevent the deletion.
 */
export function offsetsToDelete(group: string, found: GroupState, topics: readonly string[]): GroupOffset[] {
  if (!found.exists) throw unknownGroup(group);
  const missing = topics.find((topic) => !found.committed.some((each) => each.topic === topic));
  if (missing !== undefined) throw new ClientError("REFUSED", `group ${group} has no offsets for topic ${missing}`);
  // A consumer group may keep the members that consume other topics.
  const { length } = found.members.filter(
    (member) => found.type === "share" || member.topics.some((topic) => topics.includes(topic)),
  );
  if (length > 0) throw new ClientError("REFUSED", `group ${group} has active members (${length}); stop them first`);
  return found.committed.filter(({ topic }) => topics.includes(topic));
}

/**
 * Deletes a group's offsets for whole topics, and keeps the group.
 *
 * @throws ClientError
 */
export async function deleteOffsets(cluster: Cluster, group: string, topics: readonly string[]): Promise<void> {
  const found = await findGroup(cluster, group);
  const offsets = offsetsToDelete(group, found, topics);
  if (found.type === "share") await deleteShareOffsets(cluster, group, topics).catch(rethrowUncertain);
  else await deleteCommitted(cluster, group, offsets);
}

/** @throws ClientError if the group has members, which would overwrite a reset with their own positions. */
export async function findInactiveGroup(cluster: Cluster, group: string): Promise<GroupState> {
  const found = await findGroup(cluster, group);
  if (found.members.length === 0) return found;
  const message =
    `group ${group} has active members (${found.members.length}); stop them before resetting its offsets ` +
    "(a member that was killed remains until its session times out, so wait and try again)";
  throw new ClientError("REFUSED", message, { kafkaCode: errorCodes.NON_EMPTY_GROUP });
}

/**
 * Deletes a group and its offsets. Returns the coordinator's error, or null.
 *
 * @throws ClientError if the coordinator cannot be found or reached, or does not finish loading.
 */
export async function removeGroup(cluster: Cluster, group: string): Promise<ClientError | null> {
  const attempt = async () => {
    const { results } = await cluster.request(await cluster.coordinatorOf(group), deleteGroups, {
      groupsNames: [group],
    });
    const { errorCode, errorMessage } = results[0]!;
    if (errorCode === errorCodes.NONE) return null;
    if (errorCode === errorCodes.GROUP_ID_NOT_FOUND) return unknownGroup(group);
    const error = cluster.responseError(deleteGroups, `group ${group}`, errorCode, errorMessage);
    if (isLoading(error)) throw error;
    return uncertain(error);
  };
  return withRetries(attempt, { isRetriable: isLoading });
}

/** A coordinator that is still loading its groups has changed nothing, so the request is safe to repeat. */
function isLoading(error: unknown): boolean {
  return error instanceof ClientError && error.kafkaCode === errorCodes.COORDINATOR_LOAD_IN_PROGRESS;
}

/** A coordinator that cannot store a change may have stored a part of it, or may complete it later. */
function uncertain(error: ClientError): ClientError {
  if (error.kafkaCode !== errorCodes.COORDINATOR_NOT_AVAILABLE) return error;
  const advice = "the change may still take effect, wholly or in part, so check the group before you start its members";
  return new ClientError(error.code, `${error.message}; ${advice}`, { kafkaCode: error.kafkaCode, cause: error });
}

function rethrowUncertain(error: unknown): never {
  throw error instanceof ClientError ? uncertain(error) : error;
}
