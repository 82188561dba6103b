import { errorCodes, metadata } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, withRetries } from "../cluster.ts";
import { findPartitions } from "../topics/partitions.ts";
import { readSoon } from "./inspection.ts";
import { NO_SCHEDULE_TOPIC, scheduleTopicOf } from "./names.ts";
import { type QueueState, readQueueState } from "./queue-state.ts";

/** A repeating job. It has either `cron` and `timezone`, or `everyMs`. */
export interface Schedule {
  readonly id: string;
  readonly cron: string | null;
  readonly timezone: string | null;
  readonly everyMs: number | null;
  /** When the next job is due. */
  readonly nextAtMs: number;
}

type SchedulerState = NonNullable<QueueState["scheduler"]>;

/**
 * Returns the repeating jobs of a queue, sorted by id.
 *
 * @throws ClientError if the topic does not exist, or if the cluster does not support scheduling.
 */
export async function listSchedules(cluster: Cluster, topic: string): Promise<Schedule[]> {
  const schedules: Schedule[] = [];
  let page = await readScheduler(cluster, topic, "");
  if (page === null) await checkSchedulingSupport(cluster, topic);
  while (page !== null) {
    for (const each of page.schedules) schedules.push({ ...each, everyMs: each.everyMs < 0 ? null : each.everyMs });
    page = page.hasMoreSchedules ? await readScheduler(cluster, topic, schedules.at(-1)!.id) : null;
  }
  return schedules;
}

/**
 * Returns the state of a queue's scheduler, or null if the queue has no schedule topic. Waits briefly while a new
 * leader loads that topic.
 *
 * @param schedulesAfter Requests the page of schedules that follows this id.
 * @throws ClientError
 */
export function readScheduler(
  cluster: Cluster,
  queue: string,
  schedulesAfter: string | null = null,
): Promise<SchedulerState | null> {
  const topic = scheduleTopicOf(queue);
  return readSoon(`topic ${topic}`, async () => {
    const { topics, mayBeOutdated } = await cluster.describe([topic]);
    // A node that is cut off still responds as the leader, with the jobs and schedules that it had.
    if (mayBeOutdated) throw new ClientError("NOT_NOW", "no reachable node knows a controller; run chronik status");
    const errorCode = topics[0]?.errorCode;
    if (NO_SCHEDULE_TOPIC.has(errorCode)) return null;
    if (errorCode !== errorCodes.NONE) throw cluster.responseError(metadata, `topic ${topic}`, errorCode!);
    const [found] = await readQueueState(cluster, [{ topic, partition: 0 }], { schedulesAfter });
    const scheduler = found!.state?.scheduler ?? null;
    if (scheduler === null || scheduler.isLoaded) return scheduler;
    throw new ClientError("NOT_NOW", "its leader has not loaded the jobs yet; if this persists, run chronik status");
  });
}

async function checkSchedulingSupport(cluster: Cluster, topic: string): Promise<void> {
  const [first] = await findPartitions(cluster, topic);
  const [found] = await withRetries(() => readQueueState(cluster, [first!], {}));
  if (found!.state !== null) return;
  const message = `cannot list the schedules of ${topic}: the cluster is Apache Kafka`;
  throw new ClientError("REFUSED", message, { kafkaCode: errorCodes.UNSUPPORTED_VERSION });
}
