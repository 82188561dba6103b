/** Creates the topics of a queue and configures its share group. */
import {
  addTopics,
  awaitConfigs,
  ClientError,
  type Cluster,
  type ConfigResource,
  changeConfigs,
  checkShareSupport,
  OFFSET_RESET,
  readConfigs,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { checkInteger, checkText, INT32_MAX, invalid } from "./arguments.ts";
import { checkCompaction, checkDeadLetterCompaction } from "./compaction-warnings.ts";
import { type InheritedSettings, inheritSettings } from "./inherited-settings.ts";
import { checkOptionNames, SETUP_OPTIONS } from "./option-names.ts";
import { readScheduleLink, scheduleTopicOf } from "./schedule-topic.ts";
import type { BackoffOptions, SetupOptions } from "./types.ts";

const ACCEPTS_DEAD_LETTERS = "errors.deadletterqueue.group.enable";
const DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
const DEAD_LETTER_PREFIX = "errors.deadletterqueue.topic.name.prefix";
const BACKOFF_MODE = "share.release.backoff.mode";
const BACKOFF_DELAY = "share.release.backoff.ms";
const BACKOFF_MAX = "share.release.backoff.max.ms";
/** Kafka rejects the name, as does an older Chronik. */
const COPY_HEADERS = "errors.deadletterqueue.copy.headers.enable";
/** Selects the cluster's default for `partitions` and `replicationFactor`. */
const CLUSTER_DEFAULT = -1;
/** If the cluster compacted new topics by default, a job would replace an earlier one with the same key. */
const NOT_COMPACTED = { name: "cleanup.policy", value: "delete" };
/** Small segments and early compaction keep the topic short, so that a new leader loads it quickly. */
const SCHEDULE_TOPIC_CONFIGS = [
  { name: "cleanup.policy", value: "compact" },
  { name: "segment.bytes", value: String(32 * 1024 * 1024) },
  { name: "delete.retention.ms", value: "3600000" },
  { name: "min.cleanable.dirty.ratio", value: "0.3" },
];

const LIMIT_ADVICE: readonly (readonly [brokerMessage: RegExp, advice: string])[] = [
  [/unknown.*backoff/i, "Apache Kafka and older versions of Chronik do not support backoff"],
  [
    /backoff\.(max\.)?ms=\d+ must be/,
    "for a longer backoff, use new Queue(topic, { brokers, defaultJobOptions: { backoff } })",
  ],
  [
    /delivery\.count\.limit/,
    "by default, brokers allow 2 to 10; " +
      "for other limits, use new Queue(topic, { brokers, defaultJobOptions: { attempts } })",
  ],
];

export interface CheckedSetupOptions extends SetupOptions {
  readonly group: string;
  readonly backoff: BackoffOptions | false | undefined;
}

/**
 * The broker checks the group's settings. It receives them as text, so numeric strings work, and null resets one.
 *
 * @throws TypeError
 */
export function checkSetupOptions(options: SetupOptions, topic: string): CheckedSetupOptions {
  checkOptionNames("setup(options)", options, SETUP_OPTIONS);
  const { group = topic, attempts, lockDuration, deadLetterTopic } = options;
  if (deadLetterTopic) checkText("deadLetterTopic", deadLetterTopic);
  if (deadLetterTopic === topic) throw invalid("deadLetterTopic", "another topic than the queue's own", topic);
  return {
    group: checkText("group", group),
    partitions: checkCount("partitions", options.partitions, INT32_MAX),
    replicationFactor: checkCount("replicationFactor", options.replicationFactor, 2 ** 15 - 1),
    attempts,
    lockDuration,
    deadLetterTopic,
    backoff: checkBackoff(options.backoff),
  };
}

/** Returns undefined for the cluster's default. */
function checkCount(what: string, value: unknown, max: number): number | undefined {
  const count = typeof value === "string" && /^-?\d+$/.test(value) ? Number(value) : (value ?? CLUSTER_DEFAULT);
  return count === CLUSTER_DEFAULT ? undefined : checkInteger(what, count, 1, max);
}

/** Unlike the backoff of a job, that of a group may omit `delay` to keep its current value. */
function checkBackoff(backoff: SetupOptions["backoff"]): CheckedSetupOptions["backoff"] {
  if (backoff === undefined || backoff === false) return backoff;
  if (typeof backoff === "number") return { type: "fixed", delay: backoff };
  checkOptionNames("backoff", backoff, ["type", "delay", "maxDelay"]);
  if (backoff.type === undefined) throw invalid("backoff.type", '"fixed" or "exponential"', backoff.type);
  return { type: backoff.type, delay: backoff.delay, maxDelay: backoff.maxDelay };
}

/**
 * Can be repeated, and can run concurrently in several processes.
 *
 * @returns Why the queue cannot schedule jobs, or null. This is no error, because the queue works without scheduling.
 */
export async function setUp(cluster: Cluster, topic: string, options: CheckedSetupOptions): Promise<string | null> {
  // First, because a worker that is already waiting for the topic fixes the group's start offsets when it appears.
  const scheduleProblem = await apply(cluster, topic, options, await startFromBeginning(cluster, options.group));
  await checkCompaction(cluster, topic);
  return scheduleProblem;
}

/**
 * Gives a dead-letter topic to a group that the caller has not named, and that would otherwise discard failed jobs.
 * Programs written for an earlier release may configure that group themselves, or may lack the permission.
 *
 * @returns What has happened to the group.
 */
export async function setUpIfNew(cluster: Cluster, topic: string, options: CheckedSetupOptions): Promise<string> {
  let outcome = "the queue's own group keeps its settings";
  const step = async () => {
    const current = await readOwnConfigs(cluster, options.group);
    if (!current.get(DEAD_LETTER_TOPIC)) outcome = "the queue's own group has no dead-letter topic";
    if (options.deadLetterTopic === false || [...current.keys()].some((name) => name !== OFFSET_RESET)) return;
    await apply(
      cluster,
      topic,
      { ...options, attempts: undefined, backoff: undefined, lockDuration: undefined },
      current,
    );
    outcome = "the queue's own group had no settings, and got only a dead-letter topic";
  };
  return (await rejectionOf(step())) ?? outcome;
}

/** @param current The values that are set on the group. */
async function apply(
  cluster: Cluster,
  topic: string,
  options: CheckedSetupOptions,
  current: ReadonlyMap<string, string | null>,
): Promise<string | null> {
  const { group, partitions, replicationFactor, attempts, lockDuration } = options;
  const backoff = options.backoff || undefined;
  // The maximum of an earlier delay could cap or contradict a new one.
  const replacesMax =
    backoff?.delay !== undefined &&
    backoff.maxDelay === undefined &&
    String(backoff.delay) !== current.get(BACKOFF_DELAY);
  // Only an existing value is deleted, because a broker without the feature rejects the name.
  const unset = (name: string) => (current.has(name) ? null : undefined);
  const deadLetterTopic = (options.deadLetterTopic ?? (current.get(DEAD_LETTER_TOPIC) || `dlq.${topic}`)) || undefined;
  if (deadLetterTopic && deadLetterTopic !== current.get(DEAD_LETTER_TOPIC))
    await checkPrefix(cluster, deadLetterTopic);
  const inherited = await inheritSettings(cluster, topic, replicationFactor);
  const scheduleProblem = await rejectionOf(addScheduleTopic(cluster, topic, inherited));
  // A new topic opts in when it is created, which needs no permission to alter it.
  const configs = scheduleProblem === null ? [{ name: SCHEDULE_SOURCE, value: scheduleTopicOf(topic) }] : [];
  const topics = [{ name: topic, partitions, replicationFactor, configs: [NOT_COMPACTED, ...configs] }];
  if (deadLetterTopic)
    topics.unshift({
      name: deadLetterTopic,
      partitions: 1,
      ...inherited,
      configs: [NOT_COMPACTED, ...inherited.configs],
    });
  // If both names are invalid, the error names the one that the caller has chosen.
  for (const { error } of (await addTopics(cluster, topics)).toReversed()) {
    if (error !== null && error.kafkaCode !== errorCodes.TOPIC_ALREADY_EXISTS) throw error;
  }
  if (deadLetterTopic) {
    await configure(cluster, { type: "topic", name: deadLetterTopic }, { [ACCEPTS_DEAD_LETTERS]: true });
    await checkDeadLetterCompaction(cluster, deadLetterTopic);
  }
  const resource = { type: "group", name: group } as const;
  await configure(cluster, resource, {
    "share.delivery.count.limit": attempts,
    "share.record.lock.duration.ms": lockDuration,
    [BACKOFF_MODE]: options.backoff === false ? unset(BACKOFF_MODE) : backoff?.type,
    [BACKOFF_DELAY]: backoff?.delay,
    [BACKOFF_MAX]: replacesMax ? unset(BACKOFF_MAX) : backoff?.maxDelay,
    [DEAD_LETTER_TOPIC]: deadLetterTopic ?? unset(DEAD_LETTER_TOPIC),
    "errors.deadletterqueue.copy.record.enable": deadLetterTopic && true,
  }).catch((error) => Promise.reject(withAdvice(error)));
  if (deadLetterTopic && !current.has(COPY_HEADERS)) {
    await configure(cluster, resource, { [COPY_HEADERS]: true }).catch((error) => {
      if (!isInvalidConfig(error)) throw error;
    });
  }
  return scheduleProblem ?? rejectionOf(enableScheduling(cluster, topic));
}

async function addScheduleTopic(cluster: Cluster, topic: string, inherited: InheritedSettings): Promise<void> {
  const name = scheduleTopicOf(topic);
  const configs = [...SCHEDULE_TOPIC_CONFIGS, ...inherited.configs, { name: SCHEDULE_TARGET, value: topic }];
  const { error } = (await addTopics(cluster, [{ name, partitions: 1, ...inherited, configs }]))[0]!;
  if (error === null) return;
  if (error.kafkaCode === errorCodes.INVALID_CONFIG) {
    const message = `the cluster is Apache Kafka, or has a node with an older version of Chronik (${error.message})`;
    throw new ClientError("REFUSED", message);
  }
  if (error.kafkaCode !== errorCodes.TOPIC_ALREADY_EXISTS) throw error;
  const { target } = await readScheduleLink(cluster, topic);
  if (target === undefined) throw new ClientError("NOT_NOW", `topic ${name} is not visible on every broker yet`);
  if (target === topic) return;
  // `setup` continues without scheduling, because earlier releases gave the name no meaning.
  const problem = `${name} already exists as another kind of topic`;
  const advice = "if a producer created it by mistake, delete it and call setup() again";
  process.emitWarning(`${problem}, so its records are not delivered to ${topic}; ${advice}`, { type: "QueueWarning" });
  throw new ClientError("REFUSED", problem);
}

async function enableScheduling(cluster: Cluster, topic: string): Promise<void> {
  const resource = { type: "topic", name: topic } as const;
  const change = { name: SCHEDULE_SOURCE, value: scheduleTopicOf(topic) };
  const { source } = await readScheduleLink(cluster, topic);
  if (source === undefined) throw new ClientError("NOT_NOW", `topic ${topic} is not visible on every broker yet`);
  if (source === null) await changeConfigs(cluster, resource, [change]);
  // Replacing it would strand the jobs that wait there.
  else if (source !== change.value)
    throw new ClientError("REFUSED", `${topic} already has the schedule topic ${source}`);
  await awaitConfigs(cluster, resource, [change]);
}

/** Returns the message if the cluster rejects a step permanently, or null if the step succeeds. */
async function rejectionOf(step: Promise<void>): Promise<string | null> {
  try {
    await step;
    return null;
  } catch (error) {
    if (error instanceof ClientError && error.code === "REFUSED") return error.message;
    throw error;
  }
}

function isInvalidConfig(error: unknown): error is ClientError {
  return error instanceof ClientError && error.kafkaCode === errorCodes.INVALID_CONFIG;
}

/** Names the alternative to a group setting that the broker has rejected. */
function withAdvice(error: unknown): unknown {
  if (!isInvalidConfig(error)) return error;
  const advice = LIMIT_ADVICE.find(([pattern]) => pattern.test(error.message))?.[1];
  if (advice === undefined) return error;
  return new ClientError("REFUSED", `${error.message}; ${advice}`, { kafkaCode: errorCodes.INVALID_CONFIG });
}

/**
 * Replaces Kafka's default, with which a new group skips the existing records. A group's own choice is kept.
 *
 * @returns The values that were set on the group before.
 */
export async function startFromBeginning(cluster: Cluster, group: string): Promise<Map<string, string | null>> {
  await checkShareSupport(cluster);
  const current = await readOwnConfigs(cluster, group);
  if (!current.has(OFFSET_RESET))
    await configure(cluster, { type: "group", name: group }, { [OFFSET_RESET]: "earliest" });
  return current;
}

async function readOwnConfigs(cluster: Cluster, group: string): Promise<Map<string, string | null>> {
  const own = (await readConfigs(cluster, { type: "group", name: group })).filter(({ source }) => source === "group");
  return new Map(own.map(({ name, value }) => [name, value]));
}

/** Brokers accept a dead-letter topic without their prefix, but never write to it. */
async function checkPrefix(cluster: Cluster, deadLetterTopic: string): Promise<void> {
  const broker = { type: "broker", id: await cluster.controller() } as const;
  const configs = await readConfigs(cluster, broker).catch((error) => {
    // The check is optional, so that `setup` needs no permission on the cluster.
    if (error instanceof ClientError && error.kafkaCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED) return [];
    throw error;
  });
  const prefix = configs.find(({ name }) => name === DEAD_LETTER_PREFIX)?.value?.trim() ?? "";
  if (deadLetterTopic.startsWith(prefix)) return;
  const message = `deadLetterTopic must start with "${prefix}" (${DEAD_LETTER_PREFIX}), but is "${deadLetterTopic}"`;
  throw new ClientError("REFUSED", message);
}

/** Sets the defined values, deletes the null ones, and waits until all brokers use them. */
async function configure(cluster: Cluster, resource: ConfigResource, values: Record<string, unknown>): Promise<void> {
  const changes = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : { name, value: value === null ? null : String(value) },
  );
  if (changes.length === 0) return;
  await changeConfigs(cluster, resource, changes);
  await awaitConfigs(cluster, resource, changes);
}
