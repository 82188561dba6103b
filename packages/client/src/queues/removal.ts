/** The steps that removing one job and draining a queue have in common. */

import { errorCodes, type RecordHeader } from "@chronik/kafka-protocol";
import { initializeShareState, removeJobs, SCHEDULE_LIMITS } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import type { SentRecord } from "../records/record-sender.ts";
import { LATEST, offsetsOnLeader } from "../topics/offsets.ts";
import { findLeaders } from "../topics/partitions.ts";
import { findDeniedTopic } from "../topics/permissions.ts";
import { requireSupport } from "../unsupported.ts";
import { freeingRecords, jobIdRelease, writeChanges } from "./delayed-job-changes.ts";
import { readSoon, unlessDenied } from "./inspection.ts";
import { idVersionIn } from "./job-ids.ts";
import { type QueueName, scheduleTopicOf } from "./names.ts";
import { readGroupConfigs } from "./queue-configs.ts";
import { readStartOffsets } from "./queue-counts.ts";
import { readScheduler } from "./schedules.ts";
import { type Range, readUnfinished, type Source, type Unfinished } from "./unfinished-jobs.ts";

export type OffsetRange = Pick<Range, "firstOffset" | "lastOffset">;

export interface JobWithId {
  readonly id: string;
  readonly headers: readonly RecordHeader[];
}

/** Like `readUnfinished`, but waits until a new leader knows the end of the log, so that no added job is missing. */
export async function readAllUnfinished(cluster: Cluster, source: Source): Promise<Unfinished> {
  await readSoon(`the end of ${source.topic}-${source.partition}`, async () => {
    const [leader] = (await findLeaders(cluster, [source])).keys();
    await offsetsOnLeader(cluster, leader!, [source], { timestamp: LATEST, isolation: "read_uncommitted" });
  });
  return readUnfinished(cluster, source);
}

/**
 * Makes one attempt to remove waiting jobs, and returns those that it has removed.
 *
 * @param onUnknown Called before an error after which they may have been removed.
 * @throws ClientError
 */
export async function removeOffsets(
  cluster: Cluster,
  source: Source,
  ranges: readonly OffsetRange[],
  onUnknown: () => void,
): Promise<readonly OffsetRange[]> {
  const { topic, partition, group: groupId } = source;
  const task = `remove waiting jobs of ${topic}`;
  const send = async () => {
    const [leader] = (await findLeaders(cluster, [source])).keys();
    await cluster.connectionTo(leader!);
    const request = cluster.request(leader!, removeJobs, { topic, partition, groupId, ranges });
    return requireSupport(task, request).catch((error: unknown) => {
      onUnknown();
      throw error;
    });
  };
  let response = await send();
  if (response.errorCode === errorCodes.GROUP_ID_NOT_FOUND) {
    await requireKnownGroup(cluster, source);
    const request = cluster.request(await cluster.coordinatorOf(groupId), initializeShareState, { groupId, topic });
    cluster.checkResponse(initializeShareState, `group ${groupId}`, await requireSupport(task, request));
    response = await send();
  }
  const { errorCode } = response;
  if (errorCode === errorCodes.GROUP_ID_NOT_FOUND) {
    throw new ClientError("NOT_NOW", `group ${groupId} has no state for ${topic} yet; is the topic being restored?`);
  }
  if (errorCode === errorCodes.REQUEST_TIMED_OUT) onUnknown();
  const isOfGroup = errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED;
  cluster.checkResponse(removeJobs, isOfGroup ? `group ${groupId}` : source, response);
  return response.removed;
}

/** The workers might start in another group, and run the job. State for a guessed group would also make it the default. */
export async function requireKnownGroup(cluster: Cluster, queue: QueueName): Promise<void> {
  if ((await unlessDenied(readGroupConfigs(cluster, queue.group)))?.length !== 0) return;
  if ((await unlessDenied(readStartOffsets(cluster, queue)))?.size !== 0) return;
  const problem = `cannot remove waiting jobs of ${queue.topic}, because no worker has started in group ${queue.group}`;
  const advice = "start one first, or declare the workers' group with setup() or the queue's option group";
  throw new ClientError("REFUSED", `${problem}; ${advice}`);
}

/** @throws ClientError */
export async function mayFreeIds(cluster: Cluster, { topic }: QueueName): Promise<boolean> {
  return (await findDeniedTopic(cluster, [topic, scheduleTopicOf(topic)], "WRITE")) === null;
}

/** Precedes the removal of a job with an id, which would otherwise stay taken and discard the next job. */
export async function requireMayFreeIds(cluster: Cluster, queue: QueueName): Promise<void> {
  const { topic } = queue;
  if ((await mayFreeIds(cluster, queue)) || (await readScheduler(cluster, topic)) === null) return;
  const message = `removing a job that is delayed or has an id needs Write on topics ${topic} and ${scheduleTopicOf(topic)}`;
  throw new ClientError("REFUSED", message, { kafkaCode: errorCodes.TOPIC_AUTHORIZATION_FAILED });
}

/**
 * Frees the job ids and deduplication ids of jobs that will not run.
 *
 * @throws ClientError
 */
export async function freeIds(cluster: Cluster, queue: QueueName, jobs: readonly JobWithId[]): Promise<void> {
  const records = jobs.flatMap(({ id, headers }): SentRecord[] => {
    if (Buffer.byteLength(id) > SCHEDULE_LIMITS.idBytesMax) return [];
    const ofDeduplication = freeingRecords(id);
    return ofDeduplication.length > 0 ? ofDeduplication : [jobIdRelease(id, idVersionIn(headers), 0)];
  });
  // An ordinary topic with the schedule topic's name would accept the records.
  if (records.length === 0 || (await unlessDenied(readScheduler(cluster, queue.topic))) === null) return;
  await writeChanges(cluster, queue, records);
}
