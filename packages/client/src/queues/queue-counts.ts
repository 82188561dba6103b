import { countOffsets } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import type { Config } from "../configs/configs.ts";
import { linkTo } from "../groups/group-description.ts";
import type { GroupOffset } from "../groups/group-offsets.ts";
import { readShareOffsets } from "../share/admin-offsets.ts";
import { readOffsetGaps } from "../topics/offset-gaps.ts";
import { LATEST } from "../topics/offsets.ts";
import { findPartitions, keyOf, type TopicPartition } from "../topics/partitions.ts";
import { countDeadLetters } from "./dead-letters.ts";
import { readSoon, unlessDenied } from "./inspection.ts";
import type { QueueName } from "./names.ts";
import { hasNoOffsetsTopic } from "./offsets-topic.ts";
import { PartialRead, type PartialResult } from "./partial-read.ts";
import { isDeclared, readGroupConfigs } from "./queue-configs.ts";
import { type LedPartition, readOffsets, readQueueState } from "./queue-state.ts";
import { readScheduler } from "./schedules.ts";

/** Numbers of jobs. A count is null if the cluster does not report it, or if it cannot be read. */
export interface QueueCounts extends PartialResult {
  /** Jobs that the group has not finished and that no worker holds. Includes the active ones if `active` is null. */
  readonly waiting: number | null;
  /** Jobs that workers have acquired. */
  readonly active: number | null;
  /** Jobs that wait in the schedule topic, for all groups. */
  readonly delayed: number | null;
  /** Dead letters that have not been sent back. */
  readonly dead: number | null;
  /** For the counts that are null because of `missingPartitions`, the numbers of jobs in the other partitions. */
  readonly atLeast?: { readonly waiting?: number; readonly active?: number; readonly dead?: number };
  /** Why a count is null or an estimate, or why the group may be the wrong one. Absent if there are none. */
  readonly warnings?: readonly string[];
}

interface UnfinishedJobs extends PartialResult {
  readonly waiting: number;
  readonly active: number | null;
  /** False if the cluster is Apache Kafka. */
  readonly reportsState: boolean;
  readonly warning: string | null;
}

/** The warning of {@link queueCounts} for an estimated count. Like {@link SKIP_WARNING}, it indicates no failure. */
export const ESTIMATE_WARNING =
  "the dead letters are counted from a sample, so the count is too high if other queues share their topic";
export const SKIP_WARNING: string =
  "the group has no start offset in some partitions; their jobs count as waiting, but consumers other than a Worker " +
  "skip them unless you set share.auto.offset.reset=earliest";
export const OFFSET_RESET = "share.auto.offset.reset";

/**
 * Counts the jobs of a queue. The counts are read one by one, so a job that changes its state meanwhile can be counted
 * twice or not at all.
 *
 * @throws ClientError if the topic does not exist.
 */
export async function queueCounts(cluster: Cluster, topic: string, group: string): Promise<QueueCounts> {
  await unlessDenied(findPartitions(cluster, topic));
  const [[jobs, jobsFailure], [delayed, delayedFailure], [letters, deadFailure]] = await Promise.all([
    settle("waiting and active jobs", countUnfinished(cluster, { topic, group })),
    settle(
      "delayed jobs",
      readScheduler(cluster, topic).then((scheduler) => scheduler?.delayedCount ?? 0),
    ),
    settle("dead letters", countDeadLetters(cluster, topic, group)),
  ]);
  const { waiting = null, active = null, reportsState = true, warning = null } = jobs ?? {};
  const missingPartitions = [...(jobs?.missingPartitions ?? []), ...(letters?.missingPartitions ?? [])];
  const omissions = missingPartitions.map(
    (key) => `the jobs of partition ${keyOf(key)} are not counted: ${key.reason}`,
  );
  const estimate = letters?.isEstimate ? ESTIMATE_WARNING : null;
  const failures = [jobsFailure, delayedFailure, deadFailure];
  const warnings = [warning, ...failures, ...omissions, estimate].filter((text) => text !== null);
  // A partial count must not pass for the whole: a script that waits for an empty queue would continue too early.
  const atLeast = {
    ...(jobs?.missingPartitions && { waiting: jobs.waiting, ...(active !== null && { active }) }),
    ...(letters?.missingPartitions && { dead: letters.count }),
  };
  return {
    waiting: "waiting" in atLeast ? null : waiting,
    active: "active" in atLeast ? null : active,
    delayed: reportsState ? delayed : null,
    dead: "dead" in atLeast ? null : (letters?.count ?? null),
    ...(missingPartitions.length > 0 && { atLeast, missingPartitions }),
    ...(warnings.length > 0 && { warnings }),
  };
}

/**
 * Returns a warning if the group may be mistyped. Returns null if the client may not describe the group.
 *
 * @throws ClientError
 */
export async function groupWarning(cluster: Cluster, queue: QueueName): Promise<string | null> {
  const offsets = await unlessDenied(readStartOffsets(cluster, queue));
  if (offsets === null || offsets.size > 0) return null;
  const configs = await readOwnConfigs(cluster, queue.group);
  const warning = unstartedWarning(queue, configs);
  return warning === null || (await isDeclared(cluster, queue, configs)) ? null : warning;
}

/**
 * Does nothing if the client may not describe the group.
 *
 * @throws ClientError if the group has no settings of its own and has not read the topic.
 */
export async function checkGroupExists(cluster: Cluster, queue: QueueName): Promise<void> {
  if ((await readOwnConfigs(cluster, queue.group))?.length !== 0) return;
  const warning = await groupWarning(cluster, queue);
  if (warning !== null) throw new ClientError("REFUSED", warning);
}

async function settle<Count>(what: string, counting: Promise<Count>): Promise<[Count, null] | [null, string]> {
  try {
    return [await counting, null];
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    return [null, `${what} are not counted: ${error.message}`];
  }
}

async function countUnfinished(cluster: Cluster, queue: QueueName): Promise<UnfinishedJobs> {
  const { topic, group } = queue;
  const keys = await findPartitions(cluster, topic);
  const read = (some: readonly TopicPartition[]) =>
    Promise.all([
      readQueueState(cluster, some, { shareGroupId: group }),
      readOffsets(cluster, some, { timestamp: LATEST, isolation: "read_uncommitted" }),
    ]);
  const partitions = new PartialRead();
  const [parts, offsets, gaps] = await Promise.all([
    partitions.readAll(cluster, keys, (some, timeoutMs) => readSoon(`topic ${topic}`, () => read(some), timeoutMs)),
    readStartOffsets(cluster, queue),
    readOffsetGaps(cluster, keys),
  ]);
  const led = parts.flatMap(([states]) => states);
  const ends = new Map(parts.flatMap(([, own]) => [...own]));
  const isStarted = (partition: LedPartition) => offsets.has(keyOf(partition));
  const configs = led.every(isStarted) ? null : await readOwnConfigs(cluster, group);
  // Kafka's default is `latest` too, but a queue's worker replaces it unless it is the group's own choice.
  const skipsExisting = configs?.some(({ name, value }) => name === OFFSET_RESET && value === "latest");
  let unfinished = 0;
  let acquired = 0;
  for (const partition of led) {
    const end = ends.get(keyOf(partition))!;
    const { offset, lag } = offsets.get(keyOf(partition)) ?? { offset: skipsExisting ? end : 0 };
    const countFrom = (from: number) => countOffsets(gaps.get(keyOf(partition)), from, end);
    // Without members, nothing advances the start offset past the records that retention has deleted.
    unfinished += Math.max(0, Math.min(lag ?? countFrom(offset!), countFrom(partition.logStartOffset)));
    acquired += partition.state?.acquiredRecords ?? 0;
  }
  const reportsState = led.every(({ state }) => state !== null);
  const active = reportsState && led.every(({ state }) => state!.acquiredRecords >= 0) ? acquired : null;
  const maySkip =
    configs?.every(({ name }) => name !== OFFSET_RESET) &&
    led.some((partition) => !isStarted(partition) && ends.get(keyOf(partition))! > partition.logStartOffset);
  const doubt = (offsets.size > 0 ? null : unstartedWarning(queue, configs)) ?? (maySkip ? SKIP_WARNING : null);
  // A declared group only lacks a worker, and starts at the earliest job.
  const warning = doubt === null || (await isDeclared(cluster, queue, configs)) ? null : doubt;
  return { waiting: Math.max(0, unfinished - (active ?? 0)), active, reportsState, warning, ...partitions.report };
}

/** A group that is named after its topic and has been set up only lacks a worker. */
function unstartedWarning({ topic, group }: QueueName, configs: readonly Config[] | null): string | null {
  if (group === topic && configs?.length !== 0) return null;
  return `no share group ${group} has read topic ${topic} yet; list the queues with chronik queues list`;
}

/** Returns the partitions of the topic in which the group has a start offset, by {@link keyOf}. */
export function readStartOffsets(cluster: Cluster, { topic, group }: QueueName): Promise<Map<string, GroupOffset>> {
  return readSoon(`group ${group}`, async () => {
    if (await hasNoOffsetsTopic(cluster)) return new Map();
    const offsets = await readShareOffsets(linkTo(cluster, await cluster.coordinatorOf(group), group), group);
    const started = offsets.filter((each) => each.topic === topic && each.offset !== null);
    return new Map(started.map((each) => [keyOf(each), each]));
  });
}

/** Returns the settings that are set on the group itself, or null if the client may not read them. */
function readOwnConfigs(cluster: Cluster, group: string): Promise<Config[] | null> {
  return unlessDenied(readGroupConfigs(cluster, group));
}
