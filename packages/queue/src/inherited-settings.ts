/** The settings that a new schedule or dead-letter topic takes from the queue's topic, if that already exists. */
import { ClientError, type Cluster, readConfigs } from "@chronik/client";
import { errorCodes } from "@chronik/kafka-protocol";

/** A smaller limit is not inherited, because a dead letter is larger than its job. */
const DEFAULT_MESSAGE_BYTES_MAX = 1024 * 1024 + 12;

export interface InheritedSettings {
  /** Undefined for the cluster's default. */
  readonly replicationFactor: number | undefined;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

/**
 * With the cluster's defaults, a job could be less durable while it is delayed or dead than in the queue, or too large.
 * What the client may not read is not inherited.
 *
 * @param chosen The caller's replication factor, which takes precedence.
 */
export async function inheritSettings(
  cluster: Cluster,
  topic: string,
  chosen: number | undefined,
): Promise<InheritedSettings> {
  const partitions = (await cluster.describe([topic])).topics[0]?.partitions ?? [];
  if (partitions.length === 0) return { replicationFactor: chosen, configs: [] };
  // A partition that is being moved has additional replicas.
  const replicaCount = partitions.reduce((least, { replicaNodes }) => Math.min(least, replicaNodes.length), Infinity);
  const inheritsReplicas = chosen === undefined && replicaCount > 1;
  const configs = (await readOwnSettings(cluster, topic)).filter(
    ({ name, value }) =>
      (name === "min.insync.replicas" && inheritsReplicas) ||
      (name === "max.message.bytes" && Number(value) > DEFAULT_MESSAGE_BYTES_MAX),
  );
  return { replicationFactor: inheritsReplicas ? replicaCount : chosen, configs };
}

async function readOwnSettings(cluster: Cluster, topic: string): Promise<InheritedSettings["configs"]> {
  try {
    const configs = await readConfigs(cluster, { type: "topic", name: topic });
    return configs.flatMap(({ name, value, source }) => (source === "topic" && value !== null ? { name, value } : []));
  } catch (error) {
    const code = error instanceof ClientError ? error.kafkaCode : null;
    if (code === errorCodes.TOPIC_AUTHORIZATION_FAILED) return [];
    if (code !== errorCodes.UNKNOWN_TOPIC_OR_PARTITION) throw error;
    throw new ClientError("NOT_NOW", `topic ${topic} is not visible on every broker yet`, { cause: error });
  }
}
