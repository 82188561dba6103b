/** Creates the topics of a queue and configures its share group. */
import {
  addTopics,
  awaitConfigs,
  type Cluster,
  type ConfigResource,
  changeConfigs,
  readConfigs,
} from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";
import type { SetupOptions } from "./types.ts";

const OFFSET_RESET = "share.auto.offset.reset";
const ACCEPTS_DEAD_LETTERS = "errors.deadletterqueue.group.enable";

/** Can be repeated, and can run concurrently in several processes. */
export async function setUp(cluster: Cluster, topic: string, options: SetupOptions): Promise<void> {
  const { group = topic, partitions, replicationFactor, attempts, backoff, lockDuration } = options;
  const deadLetterTopic = (options.deadLetterTopic ?? `dlq.${topic}`) || undefined;
  // First, because a worker that is already waiting for the topic fixes the group's start offsets when it appears.
  await startFromBeginning(cluster, group);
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
      "share.release.backoff.mode": backoff?.type,
      "share.release.backoff.ms": backoff?.delay,
      "share.release.backoff.max.ms": backoff?.maxDelay,
      "errors.deadletterqueue.topic.name": deadLetterTopic,
      "errors.deadletterqueue.copy.record.enable": deadLetterTopic && true,
    },
  );
}

/** Replaces Kafka's default, with which a new group skips the existing records. A group's own choice is kept. */
export async function startFromBeginning(cluster: Cluster, group: string): Promise<void> {
  const resource = { type: "group", name: group } as const;
  const current = (await readConfigs(cluster, resource)).find(({ name }) => name === OFFSET_RESET);
  if (current?.source !== "group") await configure(cluster, resource, { [OFFSET_RESET]: "earliest" });
}

/** Sets the defined values, and waits until all brokers use them. */
async function configure(cluster: Cluster, resource: ConfigResource, values: Record<string, unknown>): Promise<void> {
  const changes = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : { name, value: String(value) },
  );
  if (changes.length === 0) return;
  await changeConfigs(cluster, resource, changes);
  await awaitConfigs(cluster, resource, changes);
}
