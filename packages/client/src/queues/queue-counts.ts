import { type Cluster, withRetries } from "../cluster.ts";
import { readConfigs } from "../configs/configs.ts";
import { linkTo } from "../groups/group-description.ts";
import type { GroupOffset } from "../groups/group-offsets.ts";
import { readShareOffsets } from "../share/admin-offsets.ts";
import { findOffsets, LATEST } from "../topics/offsets.ts";
import { findPartitions, keyOf } from "../topics/partitions.ts";
import { countDeadLetters } from "./dead-letters.ts";
import { hasNoOffsetsTopic } from "./offsets-topic.ts";
import { type LedPartition, readQueueState, unlessDenied } from "./queue-state.ts";
import { readScheduler } from "./schedules.ts";

/** Numbers of jobs. A count is null if the cluster does not report it, or if the client lacks a permission for it. */
export interface QueueCounts {
  /** Jobs that the group has not finished and that no worker holds. Includes the active ones if `active` is null. */
  readonly waiting: number;
  /** Jobs that workers have acquired. */
  readonly active: number | null;
  /** Jobs that wait in the schedule topic, for all groups. */
  readonly delayed: number | null;
  /** Dead letters that have not been sent back. */
  readonly dead: number | null;
}

export const OFFSET_RESET = "share.auto.offset.reset";

/**
 * Counts the jobs of a queue. The counts are read one by one, so a job that changes its state meanwhile can be counted
 * twice or not at all.
 *
 * @throws ClientError if the topic does not exist, or if the client may not describe it or the group.
 */
export async function queueCounts(cluster: Cluster, topic: string, group: string): Promise<QueueCounts> {
  const partitions = await findPartitions(cluster, topic);
  const [led, ends, offsets, delayed, dead] = await Promise.all([
    withRetries(() => readQueueState(cluster, partitions, { shareGroupId: group })),
    findOffsets(cluster, partitions, LATEST),
    withRetries(() => readStartOffsets(cluster, group)),
    unlessDenied(readScheduler(cluster, topic).then((scheduler) => scheduler?.delayedCount ?? 0)),
    unlessDenied(countDeadLetters(cluster, topic, group)),
  ]);
  const isStarted = (partition: LedPartition) => offsets.has(keyOf(partition));
  const skipsExisting = !led.every(isStarted) && (await startsAtLatest(cluster, group));
  let [unfinished, acquired] = [0, 0];
  for (const partition of led) {
    const end = ends.get(keyOf(partition))!;
    const { offset, lag } = offsets.get(keyOf(partition)) ?? { offset: skipsExisting ? end : 0 };
    // Without members, nothing advances the start offset past the records that retention has deleted.
    unfinished += Math.max(0, Math.min(lag ?? end - offset!, end - partition.logStartOffset));
    acquired += partition.state?.acquiredRecords ?? 0;
  }
  if (led.some(({ state }) => state === null)) return { waiting: unfinished, active: null, delayed: null, dead };
  const active = led.some(({ state }) => state!.acquiredRecords < 0) ? null : acquired;
  return { waiting: Math.max(0, unfinished - (active ?? 0)), active, delayed, dead };
}

/** Returns the partitions in which the group has a start offset, by {@link keyOf}. */
async function readStartOffsets(cluster: Cluster, group: string): Promise<Map<string, GroupOffset>> {
  if (await hasNoOffsetsTopic(cluster)) return new Map();
  const offsets = await readShareOffsets(linkTo(cluster, await cluster.coordinatorOf(group), group), group);
  return new Map(offsets.filter(({ offset }) => offset !== null).map((each) => [keyOf(each), each]));
}

/** Kafka's default is `latest` too, but a queue's worker replaces it unless it is the group's own choice. */
async function startsAtLatest(cluster: Cluster, group: string): Promise<boolean> {
  const configs = await unlessDenied(withRetries(() => readConfigs(cluster, { type: "group", name: group })));
  return (configs ?? []).some(({ name, value, source }) => {
    return name === OFFSET_RESET && source === "group" && value === "latest";
  });
}
