import { createTopics } from "@chronik/kafka-protocol";
import type { TopicOptions } from "../types.ts";
import type { LocalNodes } from "./local-nodes.ts";
import { expectInteger } from "./named.ts";
import { expectNoError, withRetries } from "./retry.ts";
import { partitionsOf } from "./topic-partitions.ts";

const TIMEOUT_MS = 30_000;
/** Kafka's value for "use the broker default". */
const DEFAULT = -1;

/**
 * Creates a topic. Resolves when every responsive node knows the topic and its leaders.
 *
 * @throws ControlError if Kafka rejects the topic.
 */
export async function createTopic(nodes: LocalNodes, topic: TopicOptions, signal: AbortSignal): Promise<void> {
  const { name, partitions, replicationFactor, configs = {} } = topic;
  const wanted = {
    name,
    numPartitions: countOf("partitions", partitions),
    replicationFactor: countOf("replicationFactor", replicationFactor),
    configs: Object.entries(configs).map(([config, value]) => ({ name: config, value: String(value) })),
  };
  const response = await nodes.requestAny(createTopics, { topics: [wanted], timeoutMs: TIMEOUT_MS });
  for (const each of response.topics) expectNoError(`topic ${name} cannot be created`, each);
  for (const nodeId of nodes.responsive) {
    await withRetries(signal, () => partitionsOf(nodes, name, { nodeId, isNew: true }));
  }
}

function countOf(what: string, count: number = DEFAULT): number {
  return count === DEFAULT ? count : expectInteger(what, count, 1);
}
