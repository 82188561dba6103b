/** Creates the topics of a queue and configures its share group. */
import {
  addTopics,
  awaitConfigs,
  ClientError,
  type Cluster,
  type ConfigResource,
  changeConfigs,
  checkShareSupport,
  readConfigs,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import { checkOptionNames, SETUP_OPTIONS } from "./option-names.ts";
import type { SetupOptions } from "./types.ts";

const OFFSET_RESET = "share.auto.offset.reset";
const ACCEPTS_DEAD_LETTERS = "errors.deadletterqueue.group.enable";
const DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
const DEAD_LETTER_PREFIX = "errors.deadletterqueue.topic.name.prefix";
const BACKOFF_MODE = "share.release.backoff.mode";

/** Can be repeated, and can run concurrently in several processes. */
export async function setUp(cluster: Cluster, topic: string, options: SetupOptions): Promise<void> {
  checkOptionNames("setup(options)", options, SETUP_OPTIONS);
  const { group = topic, partitions, replicationFactor, attempts, lockDuration } = options;
  const backoff = parseBackoff(options.backoff);
  // First, because a worker that is already waiting for the topic fixes the group's start offsets when it appears.
  const current = await startFromBeginning(cluster, group);
  // Only an existing value is deleted, because a broker without the feature rejects the name.
  const unset = (name: string) => (current.has(name) ? null : undefined);
  const deadLetterTopic = (options.deadLetterTopic ?? (current.get(DEAD_LETTER_TOPIC) || `dlq.${topic}`)) || undefined;
  if (deadLetterTopic && deadLetterTopic !== current.get(DEAD_LETTER_TOPIC))
    await checkPrefix(cluster, deadLetterTopic);
  const topics = [{ name: topic, partitions, replicationFactor, configs: [] }];
  if (deadLetterTopic) topics.unshift({ name: deadLetterTopic, partitions: 1, replicationFactor, configs: [] });
  for (const { error } of await addTopics(cluster, topics)) {
    if (error !== null && error.kafkaCode !== errorCodes.TOPIC_ALREADY_EXISTS) throw error;
  }
  if (deadLetterTopic)
    await configure(cluster, { type: "topic", name: deadLetterTopic }, { [ACCEPTS_DEAD_LETTERS]: true });
  await configure(
    cluster,
    { type: "group", name: group },
    {
      "share.delivery.count.limit": attempts,
      "share.record.lock.duration.ms": lockDuration,
      [BACKOFF_MODE]: options.backoff === false ? unset(BACKOFF_MODE) : backoff?.type,
      "share.release.backoff.ms": backoff?.delay,
      "share.release.backoff.max.ms": backoff?.maxDelay,
      [DEAD_LETTER_TOPIC]: deadLetterTopic ?? unset(DEAD_LETTER_TOPIC),
      "errors.deadletterqueue.copy.record.enable": deadLetterTopic && true,
    },
  );
}

/**
 * Replaces Kafka's default, with which a new group skips the existing records. A group's own choice is kept.
 *
 * @returns The values that were set on the group before.
 */
export async function startFromBeginning(cluster: Cluster, group: string): Promise<Map<string, string | null>> {
  await checkShareSupport(cluster);
  const resource = { type: "group", name: group } as const;
  const own = (await readConfigs(cluster, resource)).filter(({ source }) => source === "group");
  const current = new Map(own.map(({ name, value }) => [name, value]));
  if (!current.has(OFFSET_RESET)) await configure(cluster, resource, { [OFFSET_RESET]: "earliest" });
  return current;
}

/** @throws TypeError */
function parseBackoff(backoff: SetupOptions["backoff"]): Exclude<SetupOptions["backoff"], number | false> {
  if (backoff === undefined || backoff === false) return undefined;
  if (typeof backoff === "number") return { type: "fixed", delay: backoff };
  checkOptionNames("backoff", backoff, ["type", "delay", "maxDelay"]);
  if (backoff.type === undefined) throw new TypeError('backoff.type must be "fixed" or "exponential"');
  return backoff;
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
