/** Creates the topics of a queue, and links them. Each step can be repeated, and can run in several processes. */
import { addTopics, awaitConfigs, ClientError, type Cluster, changeConfigs, readConfigs } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { ACCEPTS_DEAD_LETTERS, QUEUE_ENABLE, SCHEDULE_SOURCE, SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import { readScheduleLink, scheduleTopicOf } from "../schedule-topic.ts";
import type { SetupOptions } from "../types.ts";
import { warn } from "../warnings.ts";
import { configure, isInvalidConfig, isSupported, readSettings, type Settings } from "./configs.ts";
import type { InheritedSettings } from "./inherited-settings.ts";

const DEAD_LETTER_PREFIX = "errors.deadletterqueue.topic.name.prefix";
/** If the cluster compacted new topics by default, a job would replace an earlier one with the same key. */
const NOT_COMPACTED = { name: "cleanup.policy", value: "delete" };
/** Small segments and early compaction keep the topic short, so that a new leader loads it quickly. */
const SCHEDULE_TOPIC_CONFIGS = [
  { name: "cleanup.policy", value: "compact" },
  { name: "segment.bytes", value: String(32 * 1024 * 1024) },
  { name: "delete.retention.ms", value: "3600000" },
  { name: "min.cleanable.dirty.ratio", value: "0.3" },
];

/**
 * Creates the queue's topic with all its settings, which needs no permission to alter it.
 *
 * @returns `declared` if the new topic is declared as a queue, and `plain` if the cluster does not support that.
 */
export async function addQueueTopic(
  cluster: Cluster,
  topic: string,
  { partitions, replicationFactor }: Pick<SetupOptions, "partitions" | "replicationFactor">,
  hasScheduleTopic: boolean,
): Promise<"declared" | "plain" | "existing"> {
  const source = hasScheduleTopic ? [{ name: SCHEDULE_SOURCE, value: scheduleTopicOf(topic) }] : [];
  const plain = { name: topic, partitions, replicationFactor, configs: [NOT_COMPACTED, ...source] };
  try {
    const declared = { ...plain, configs: [...plain.configs, { name: QUEUE_ENABLE, value: "true" }] };
    return (await addIfMissing(cluster, declared)) ? "declared" : "existing";
  } catch (error) {
    if (!isInvalidConfig(error)) throw error;
    return (await addIfMissing(cluster, plain)) ? "plain" : "existing";
  }
}

/** Declares an existing topic as a queue, unless it has its own value. Returns false on Apache Kafka. */
export async function declareTopic(cluster: Cluster, topic: string): Promise<boolean> {
  const resource = { type: "topic", name: topic } as const;
  const settings = (await readSettings(cluster, [resource]))[0]!;
  if (settings.status === "missing") throw notVisible(topic);
  if (settings.status === "denied")
    throw new ClientError("REFUSED", `this client lacks DescribeConfigs and AlterConfigs on topic ${topic}`);
  if (inheritsDeletion(settings)) await configure(cluster, resource, { [NOT_COMPACTED.name]: NOT_COMPACTED.value });
  return settings.own.has(QUEUE_ENABLE) || isSupported(configure(cluster, resource, { [QUEUE_ENABLE]: true }));
}

/** A later change of the cluster's default would start to compact such a topic. */
function inheritsDeletion({ own, effective }: Settings): boolean {
  return !own.has(NOT_COMPACTED.name) && effective.get(NOT_COMPACTED.name) === NOT_COMPACTED.value;
}

/**
 * @param configs Further settings of a new topic.
 * @returns False if the topic exists.
 */
export function addDeadLetterTopic(
  cluster: Cluster,
  name: string,
  inherited: InheritedSettings,
  configs: InheritedSettings["configs"] = [],
): Promise<boolean> {
  const all = [NOT_COMPACTED, ...inherited.configs, ...configs];
  return addIfMissing(cluster, { name, partitions: 1, ...inherited, configs: all });
}

/** Returns whether an error message shows that the cluster has no dead letters, like Apache Kafka before 4.4. */
export function lacksDeadLetters(message: string): boolean {
  return /unknown/i.test(message) && message.includes(ACCEPTS_DEAD_LETTERS);
}

/** Brokers accept a dead-letter topic without their prefix, but never write to it. */
export async function checkPrefix(cluster: Cluster, deadLetterTopic: string): Promise<void> {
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

export async function addScheduleTopic(cluster: Cluster, topic: string, inherited: InheritedSettings): Promise<void> {
  const name = scheduleTopicOf(topic);
  const configs = [...SCHEDULE_TOPIC_CONFIGS, ...inherited.configs, { name: SCHEDULE_TARGET, value: topic }];
  const adding = addIfMissing(cluster, { name, partitions: 1, ...inherited, configs });
  if (await adding.catch((error) => Promise.reject(asUnsupported(error)))) return;
  const { target } = await readScheduleLink(cluster, topic);
  if (target === undefined) throw notVisible(name);
  if (target === topic) return;
  // The queue continues without scheduling.
  const problem = `${name} already exists as another kind of topic`;
  const advice = "if a producer created it by mistake, delete it and call setup() again";
  warn(`${problem}, so its records are not delivered to ${topic}; ${advice}`);
  throw new ClientError("REFUSED", problem);
}

/** Explains why a cluster has rejected a schedule topic. Returns other errors unchanged. */
function asUnsupported(error: unknown): unknown {
  if (!isInvalidConfig(error)) return error;
  return new ClientError("REFUSED", `the cluster is Apache Kafka (${error.message})`);
}

export async function enableScheduling(cluster: Cluster, topic: string): Promise<void> {
  const resource = { type: "topic", name: topic } as const;
  const change = { name: SCHEDULE_SOURCE, value: scheduleTopicOf(topic) };
  const { source } = await readScheduleLink(cluster, topic);
  if (source === undefined) throw notVisible(topic);
  if (source === null) await changeConfigs(cluster, resource, [change]);
  // Replacing it would strand the jobs that wait there.
  else if (source !== change.value)
    throw new ClientError("REFUSED", `${topic} already has the schedule topic ${source}`);
  await awaitConfigs(cluster, resource, [change]);
}

/** Returns a retriable error for a topic that another process has just created. */
export function notVisible(topic: string): ClientError {
  return new ClientError("NOT_NOW", `topic ${topic} is not visible on every broker yet`);
}

/** Returns false if the topic exists. */
export async function addIfMissing(cluster: Cluster, topic: Parameters<typeof addTopics>[1][number]): Promise<boolean> {
  const { error } = (await addTopics(cluster, [topic]))[0]!;
  if (error !== null && error.kafkaCode !== errorCodes.TOPIC_ALREADY_EXISTS) throw error;
  return error === null;
}
