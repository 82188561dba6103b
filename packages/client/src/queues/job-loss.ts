/**
 * Describes the unfinished jobs that an administrative change would remove or skip. A failed read becomes a warning
 * too, because it must neither prevent the change nor suggest that no job is lost.
 */
import { counted } from "@chronik/common";
import { ACCEPTS_DEAD_LETTERS } from "@chronik/kafka-protocol/internal";
import { ClientError } from "../client-error.ts";
import type { Cluster } from "../cluster.ts";
import { type Config, configItems, readConfigs } from "../configs/configs.ts";
import { findGroup } from "../groups/group-description.ts";
import type { CommittedOffset } from "../groups/group-offsets.ts";
import { findDeadLetterTopic } from "./dead-letter-log.ts";
import { countDeadLetters, type DeadLetterCount } from "./dead-letters.ts";
import { findQueues } from "./find-queues.ts";
import { readSoon, unlessDenied } from "./inspection.ts";
import { outcomeTopicOf, scheduleTopicOf } from "./names.ts";
import { isTrue, valueIn } from "./queue-configs.ts";
import { readQueueState } from "./queue-state.ts";
import { readScheduler } from "./schedules.ts";
import { readRanges } from "./unfinished-jobs.ts";

/** Returns the offset before which a partition's jobs are affected. */
type Limit = (partition: number) => number;

const ALL: Limit = () => Number.POSITIVE_INFINITY;
const SCHEDULE_SUFFIX = scheduleTopicOf("");

/**
 * Returns the warnings for deleting a topic, which may also be the schedule topic or the dead-letter topic of a queue.
 *
 * @param deleted All topics that are deleted together.
 */
export async function jobLossOfTopicDeletion(
  cluster: Cluster,
  topic: string,
  deleted: readonly string[] = [topic],
): Promise<string[]> {
  const warnings = await Promise.all([
    describeQueueTopic(cluster, topic, deleted),
    orWarning(`cannot check whether topic ${topic} has dead letters`, () => describeDeadTopic(cluster, topic, deleted)),
  ]);
  return warnings.flat();
}

async function describeQueueTopic(cluster: Cluster, topic: string, deleted: readonly string[]): Promise<string[]> {
  const warnings = await jobLossOfTrim(cluster, topic);
  const isSchedule = warnings.length === 0 && topic.endsWith(SCHEDULE_SUFFIX);
  if (warnings.length === 0 && !isSchedule) return [];
  const queue = isSchedule ? topic.slice(0, -SCHEDULE_SUFFIX.length) : topic;
  const describeDelayed = async () => {
    const scheduler = await readScheduler(cluster, queue);
    if (scheduler === null) return [];
    const jobs = counted(scheduler.delayedCount, "delayed job");
    if (isSchedule) return [`topic ${topic} belongs to queue ${queue}: ${jobs} and all schedules would be lost`];
    if (scheduler.delayedCount === 0) return [];
    return [`queue ${queue} also has ${jobs}, which cannot run unless the queue is created again`];
  };
  const others = await Promise.all([
    orWarning(`cannot count the delayed jobs of ${queue}`, describeDelayed),
    isSchedule ? [] : orWarning(`cannot count the dead letters of ${queue}`, () => describeDead(cluster, queue)),
    isSchedule
      ? []
      : orWarning(`cannot check for outcomes of ${queue}`, () => describeOutcomes(cluster, queue, deleted)),
  ]);
  return [...warnings, ...others.flat()];
}

/** A dead letter names its queue, and is listed only under that name, even if its own topic stays. */
async function describeDead(cluster: Cluster, queue: string): Promise<string[]> {
  const own = (await findQueues(cluster)).filter(({ topic }) => topic === queue);
  const warnings = own.map(async ({ group }) => {
    const dead = await unlessDenied(countDeadLetters(cluster, queue, group));
    if (dead === null || dead.count === 0) return [];
    return [
      `queue ${queue} also has ${lettersText(dead, group)}, which cannot be listed or sent back without the queue, and then expire`,
    ];
  });
  return (await Promise.all(warnings)).flat();
}

/** Describes the queues that write their dead letters to the topic. One that is deleted too has its own warnings. */
async function describeDeadTopic(cluster: Cluster, topic: string, deleted: readonly string[]): Promise<string[]> {
  if (!isTrue(valueIn(await readTopicConfigs(cluster, topic), ACCEPTS_DEAD_LETTERS))) return [];
  const warnings: string[] = [];
  for (const queue of await findQueues(cluster)) {
    if (deleted.includes(queue.topic) || (await unlessDenied(findDeadLetterTopic(cluster, queue))) !== topic) continue;
    const dead = await unlessDenied(countDeadLetters(cluster, queue.topic, queue.group));
    const loss = `${lettersText(dead, queue.group)} would be lost, and the queue can stall until the topic exists again`;
    warnings.push(`topic ${topic} belongs to queue ${queue.topic}: ${loss}`);
  }
  return warnings;
}

/** @param dead Null if the client may not count them. */
function lettersText(dead: DeadLetterCount | null, group: string): string {
  if (dead === null) return `the dead letters of group ${group}`;
  return `${dead.isEstimate ? "about " : ""}${counted(dead.count, "dead letter")} of group ${group}`;
}

/** Returns null if the topic does not exist, or the client may not read them. */
function readTopicConfigs(cluster: Cluster, name: string): Promise<Config[] | null> {
  return readSoon(`topic ${name}`, async () => {
    const exists = (await cluster.describe([name])).topics.some(({ partitions }) => partitions.length > 0);
    return exists ? unlessDenied(readConfigs(cluster, { type: "topic", name })) : null;
  });
}

/** An outcome belongs to one instance of the queue's topic, so creating the queue again does not bring it back. */
async function describeOutcomes(cluster: Cluster, queue: string, deleted: readonly string[]): Promise<string[]> {
  const name = outcomeTopicOf(queue);
  const configs = await readTopicConfigs(cluster, name);
  // An application's own topic may have the name, and the warning must not suggest deleting that one.
  const policies = configItems(configs?.find((config) => config.name === "cleanup.policy")?.value);
  if (!policies.includes("compact") || !policies.includes("delete")) return [];
  const fate = deleted.includes(name)
    ? "whose outcomes would be lost"
    : "which stays, but its outcomes would be hidden";
  return [`queue ${queue} also has the outcome topic ${name}, ${fate}`];
}

/** Returns the warnings for deleting the records before these offsets, by default all records of the topic. */
export function jobLossOfTrim(cluster: Cluster, topic: string, starts?: readonly CommittedOffset[]): Promise<string[]> {
  return describeLoss(cluster, topic, null, starts ? limitOf(starts) : ALL);
}

/**
 * Returns the warnings for resetting a group. Only a share group runs jobs.
 *
 * @param createsShareGroup Whether the reset creates the group, which may already be declared, as a share group.
 */
export async function jobLossOfReset(
  cluster: Cluster,
  group: string,
  offsets: readonly CommittedOffset[],
  createsShareGroup = false,
): Promise<string[]> {
  const byTopic = Map.groupBy(offsets, ({ topic }) => topic);
  const describe = () => Array.from(byTopic, ([topic, own]) => describeLoss(cluster, topic, group, limitOf(own)));
  return createsShareGroup ? (await Promise.all(describe())).flat() : forShareGroup(cluster, group, describe);
}

/** Returns the warnings for deleting a group, or only its offsets for some topics. */
export function jobLossOfGroupDeletion(cluster: Cluster, group: string, topics?: readonly string[]): Promise<string[]> {
  const condition =
    ", unless the group starts again at the earliest offset before retention deletes them, " +
    "which also runs the finished and removed jobs again";
  return forShareGroup(cluster, group, (ownTopics) =>
    (topics ?? ownTopics).map((topic) => describeLoss(cluster, topic, group, ALL, condition)),
  );
}

function forShareGroup(
  cluster: Cluster,
  group: string,
  describe: (topics: readonly string[]) => Promise<string[]>[],
): Promise<string[]> {
  return orWarning(`cannot check whether group ${group} works on a queue`, async () => {
    const { type, committed } = await findGroup(cluster, group);
    if (type !== "share") return [];
    return (await Promise.all(describe([...new Set(committed.map(({ topic }) => topic))]))).flat();
  });
}

/** @param group Null for all groups of the topic. */
async function describeLoss(
  cluster: Cluster,
  topic: string,
  group: string | null,
  limit: Limit,
  condition = "",
): Promise<string[]> {
  const unknown = `topic ${topic} is a queue: an unknown number of unfinished jobs would be lost`;
  const describeGroup = async (name: string, partitions: readonly number[]) => {
    const counts = partitions.map(async (partition) => {
      const end = limit(partition);
      const ranges = end > 0 ? await readRanges(cluster, { topic, partition, group: name }) : [];
      return ranges.reduce((sum, each) => sum + Math.max(0, Math.min(each.lastOffset + 1, end) - each.firstOffset), 0);
    });
    const count = (await Promise.all(counts)).reduce((sum, each) => sum + each, 0);
    // Offsets also count transaction markers and the retries of other groups.
    const jobs = count === 0 ? "no unfinished job" : `up to ${counted(count, "unfinished job")}`;
    return [`topic ${topic} is a queue: ${jobs} of group ${name} would be lost${count === 0 ? "" : condition}`];
  };
  return orWarning(`cannot check whether topic ${topic} is a queue`, async () => {
    const partitions = await findQueuePartitions(cluster, topic);
    if (partitions.length === 0) return [];
    return orWarning(unknown, async () => {
      const queues = group === null ? await findQueues(cluster) : [{ topic, group }];
      const own = queues.filter((queue) => queue.topic === topic);
      if (own.length === 0) return [`${unknown}: found no group that this client may describe`];
      const warnings = own.map((queue) => orWarning(unknown, () => describeGroup(queue.group, partitions)));
      return (await Promise.all(warnings)).flat();
    });
  });
}

/** Returns none unless the topic is a queue. The change itself reports a topic that is unknown or denied. */
function findQueuePartitions(cluster: Cluster, topic: string): Promise<number[]> {
  return readSoon(`topic ${topic}`, async () => {
    const partitions = (await cluster.describe([topic])).topics[0]?.partitions ?? [];
    const asked = partitions.find(({ leaderId }) => leaderId >= 0) ?? partitions[0];
    if (asked === undefined) return [];
    const [state] = await readQueueState(cluster, [{ topic, partition: asked.partitionIndex }], {});
    return state!.isQueue ? partitions.map(({ partitionIndex }) => partitionIndex) : [];
  });
}

function limitOf(offsets: readonly CommittedOffset[]): Limit {
  const byPartition = new Map(offsets.map(({ partition, offset }) => [partition, offset]));
  return (partition) => byPartition.get(partition) ?? 0;
}

async function orWarning(problem: string, describe: () => Promise<string[]>): Promise<string[]> {
  try {
    return await describe();
  } catch (error) {
    if (!(error instanceof ClientError)) throw error;
    return [`${problem}: ${error.message}`];
  }
}
