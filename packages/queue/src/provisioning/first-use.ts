/**
 * Creates and declares what a queue lacks, with the defaults of `setup`. It changes no value that is set, and therefore
 * nothing that it may not read. A step that the cluster rejects does not fail the others, because another client may
 * have taken it. The first use fails if jobs could be skipped or lost in the end.
 */
import { type Cluster, OFFSET_RESET, type QueueName } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import {
  ACCEPTS_DEAD_LETTERS,
  DEAD_LETTER_TOPIC,
  defaultDeadLetterTopic,
  QUEUE_ENABLE,
  SCHEDULE_SOURCE,
  SCHEDULE_TARGET,
} from "@chronik/kafka-protocol/internal";
import { scheduleTopicOf } from "../schedule-topic.ts";
import { checkCompaction, checkDeadLetterCompaction } from "./compaction.ts";
import {
  configure,
  type NamedResource,
  readGroupConfigs,
  readSettings,
  rejectionOf,
  type Settings,
} from "./configs.ts";
import {
  COPY_HEADERS,
  COPY_RECORD,
  copyHeaders,
  declareGroup,
  ISOLATION_LEVEL,
  queuesOf,
  skipAbortedJobs,
} from "./group.ts";
import { type InheritedSettings, inheritSettings } from "./inherited-settings.ts";
import { hasHadJobs } from "./layout.ts";
import { checkProtection, notSetUp } from "./protection.ts";
import type { Readiness } from "./readiness.ts";
import {
  addDeadLetterTopic,
  addQueueTopic,
  addScheduleTopic,
  checkPrefix,
  declareTopic,
  enableScheduling,
  lacksDeadLetters,
  notVisible,
} from "./topics.ts";
import type { Use } from "./use.ts";

interface Found {
  readonly topic: Settings;
  readonly schedule: Settings;
  /** Without a group, those of the group that is named after the topic. */
  readonly group: Settings;
  /** Null if failed jobs are discarded by choice, or if a producer without a group has nothing to create. */
  readonly deadLetters: (Settings & { readonly name: string }) | null;
}

/** Costs one request if the queue is complete, or two if it has a dead-letter topic with another name. */
export async function prepareQueue(cluster: Cluster, use: Use): Promise<Readiness> {
  if (isComplete(await inspect(cluster, use), use)) return { scheduleProblem: null, risks: [] };
  return use.exclusive(async () => complete(cluster, use, await inspect(cluster, use)));
}

async function inspect(cluster: Cluster, use: Use): Promise<Found> {
  const topicNamed = (name: string): NamedResource => ({ type: "topic", name });
  const usual = defaultDeadLetterTopic(use.topic);
  const topics = [use.topic, scheduleTopicOf(use.topic), usual].map(topicNamed);
  const all = await readSettings(cluster, [...topics, { type: "group", name: use.group ?? use.topic }]);
  const [topic, schedule, ofUsual, group] = all as [Settings, Settings, Settings, Settings];
  const name = group.own.get(DEAD_LETTER_TOPIC)?.trim() ?? usual;
  if (name === "" || (use.group === null && name !== usual)) return { topic, schedule, group, deadLetters: null };
  const settings = name === usual ? ofUsual : (await readSettings(cluster, [topicNamed(name)]))[0]!;
  return { topic, schedule, group, deadLetters: { ...settings, name } };
}

function isComplete(found: Found, use: Use): boolean {
  const { topic, group, deadLetters } = found;
  const hasGroup = use.group === null || queuesOf(group.own).includes(use.topic);
  const hasDeadLetters = deadLetters === null || deadLetters.own.has(ACCEPTS_DEAD_LETTERS);
  return topic.own.has(QUEUE_ENABLE) && isLinked(found, use.topic) && hasGroup && hasDeadLetters;
}

function isLinked({ topic, schedule }: Found, name: string): boolean {
  return schedule.own.get(SCHEDULE_TARGET) === name && topic.own.get(SCHEDULE_SOURCE) === scheduleTopicOf(name);
}

async function complete(cluster: Cluster, use: Use, found: Found): Promise<Readiness> {
  const { topic, group } = use;
  const { errorCode } = (await cluster.describe([topic])).topics[0] ?? {};
  // The caller's own request reports that.
  if (errorCode === errorCodes.INVALID_TOPIC_EXCEPTION || errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED)
    return { scheduleProblem: null, risks: [] };
  const isNew = found.topic.status === "missing" || errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
  const isHidden = found.topic.status === "denied" && !isNew;
  if (found.topic.status === "found") await checkCompaction(cluster, topic);
  if (found.deadLetters?.status === "found") await checkDeadLetterCompaction(cluster, found.deadLetters.name);
  // First, because a worker that is already waiting for the topic fixes the group's start offsets when it appears.
  const startProblem = await rejectionOf(cluster, chooseStart(cluster, use, found));

  const inherited = isHidden ? null : await inheritSettings(cluster, topic, undefined);
  let scheduleProblem: string | null = null;
  if (inherited !== null && !isLinked(found, topic))
    scheduleProblem = await rejectionOf(cluster, addScheduleTopic(cluster, topic, inherited));
  const { deadLetters } = found;
  // A topic that the client may not read is presumably in place, unless the whole queue is new.
  const canPrepare = deadLetters !== null && inherited !== null && (deadLetters.status !== "denied" || isNew);
  const deadLetterProblem = canPrepare
    ? await rejectionOf(cluster, prepareDeadLetters(cluster, deadLetters, inherited))
    : null;
  // Later clients may not read the dead-letter topic of a queue that exists, and would presume that it is in place.
  if (isNew && deadLetterProblem !== null && !lacksDeadLetters(deadLetterProblem))
    throw notSetUp(topic, "it has no topics", deadLetterProblem);
  const hasDeadLetters = canPrepare ? deadLetterProblem === null : deadLetters?.own.has(ACCEPTS_DEAD_LETTERS) === true;
  let topicProblem: string | null = `this client lacks DescribeConfigs and AlterConfigs on topic ${topic}`;
  if (!isHidden) {
    topicProblem = await rejectionOf(cluster, prepareTopic(cluster, topic, isNew, scheduleProblem === null));
    if (!isLinked(found, topic) && topicProblem === null)
      scheduleProblem ??= await rejectionOf(cluster, enableScheduling(cluster, topic));
  }

  let groupProblem: string | null = null;
  if (group !== null && found.group.status === "found") {
    const queue = { topic, group };
    const keeping = hasDeadLetters
      ? await rejectionOf(cluster, keepDeadLetters(cluster, queue, deadLetters!.name))
      : null;
    if (!queuesOf(found.group.own).includes(topic))
      groupProblem = await rejectionOf(cluster, joinQueue(cluster, queue));
    groupProblem ??= keeping;
  } else if (group !== null) {
    groupProblem = `this client lacks DescribeConfigs and AlterConfigs on group ${group}`;
  }
  const problems = { topic: topicProblem, group: groupProblem, start: startProblem, deadLetters: deadLetterProblem };
  const isOptedOut = found.topic.own.get(QUEUE_ENABLE) === "false";
  const lacksIsolation = found.group.status === "found" && !found.group.own.has(ISOLATION_LEVEL);
  return { scheduleProblem, risks: await checkProtection(cluster, use, { problems, isOptedOut, lacksIsolation }) };
}

async function joinQueue(cluster: Cluster, queue: QueueName): Promise<void> {
  if (!(await declareGroup(cluster, queue))) await skipAbortedJobs(cluster, queue.group);
}

/** Replaces Kafka's default, with which a new group skips the existing records. */
async function chooseStart(cluster: Cluster, { topic, group, fromBeginning }: Use, found: Found): Promise<void> {
  if (group === null || found.group.own.has(OFFSET_RESET) || queuesOf(found.group.own).includes(topic)) return;
  const resource = { type: "group", name: group } as const;
  if (found.group.status === "denied") {
    // A producer needs no permission on the group. For a worker, the request names the missing one.
    if (fromBeginning) await readGroupConfigs(cluster, group);
  } else if (fromBeginning !== false) {
    await configure(cluster, resource, { [OFFSET_RESET]: "earliest" });
  } else if (found.topic.status !== "missing" && (await hasHadJobs(cluster, topic))) {
    // Once the group is declared, the broker would start it at the beginning.
    await configure(cluster, resource, { [OFFSET_RESET]: "latest" });
  }
}

async function prepareTopic(cluster: Cluster, topic: string, isNew: boolean, canSchedule: boolean): Promise<void> {
  const outcome = isNew ? await addQueueTopic(cluster, topic, {}, canSchedule) : "existing";
  if (outcome !== "existing") return;
  // Another client has just created it, perhaps automatically.
  if (isNew) await checkCompaction(cluster, topic);
  await declareTopic(cluster, topic);
}

async function prepareDeadLetters(
  cluster: Cluster,
  { name, status, own }: NonNullable<Found["deadLetters"]>,
  inherited: InheritedSettings,
): Promise<void> {
  if (own.has(ACCEPTS_DEAD_LETTERS)) return;
  await checkPrefix(cluster, name);
  const accepts = { name: ACCEPTS_DEAD_LETTERS, value: "true" };
  if (status !== "found" && (await addDeadLetterTopic(cluster, name, inherited, [accepts]))) return;
  const resource = { type: "topic", name } as const;
  const settings = (await readSettings(cluster, [resource]))[0]!;
  if (settings.status === "missing") throw notVisible(name);
  if (settings.status === "found" && !settings.own.has(accepts.name))
    await configure(cluster, resource, { [accepts.name]: accepts.value });
}

async function keepDeadLetters(cluster: Cluster, { topic, group }: QueueName, name: string): Promise<void> {
  // Read again, because creating the topics has given a `setup` in another process time to choose.
  const own = await readGroupConfigs(cluster, group);
  // Without a name, each queue of a shared group has its own default, which a name would replace.
  if (own.has(DEAD_LETTER_TOPIC) || queuesOf(own).some((other) => other !== topic)) return;
  const values = { [DEAD_LETTER_TOPIC]: name, [COPY_RECORD]: own.has(COPY_RECORD) ? undefined : true };
  await configure(cluster, { type: "group", name: group }, values);
  if (!own.has(COPY_HEADERS)) await copyHeaders(cluster, group);
}
