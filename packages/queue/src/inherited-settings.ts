/** The settings that a new schedule or dead-letter topic takes from the queue's topic, if that already exists. */
import { ClientError, type Cluster } from "@chronik/client";
import { describeConfigs, errorCodes } from "@chronik/kafka-protocol";
import { TOPIC_RESOURCE } from "./schedule-topic.ts";

/** The source of a value that is set on a topic. */
const TOPIC_SOURCE = 1;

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
  const names = ["max.message.bytes", ...(inheritsReplicas ? ["min.insync.replicas"] : [])];
  const configs = await readRaisedSettings(cluster, topic, names);
  return { replicationFactor: inheritsReplicas ? replicaCount : chosen, configs };
}

/** Returns those of the settings that the topic has raised above the cluster's value. */
async function readRaisedSettings(
  cluster: Cluster,
  topic: string,
  configurationKeys: string[],
): Promise<InheritedSettings["configs"]> {
  const resources = [{ resourceType: TOPIC_RESOURCE, resourceName: topic, configurationKeys }];
  const body = { resources, includeSynonyms: true, includeDocumentation: false };
  const result = (await cluster.request("any", describeConfigs, body)).results[0]!;
  if (result.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) return [];
  if (result.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) {
    throw new ClientError("NOT_NOW", `topic ${topic} is not visible on every broker yet`);
  }
  cluster.checkResponse(describeConfigs, `topic ${topic}`, result);
  // The synonyms are in order of precedence, so the cluster's value follows the topic's own.
  return result.configs.flatMap(({ name, synonyms: [own, inherited] }) =>
    own?.source === TOPIC_SOURCE && Number(own.value) > Number(inherited?.value) ? { name, value: own.value! } : [],
  );
}
