/** The settings that a new schedule or dead-letter topic takes from the queue's topic, if that already exists. */
import { ClientError, type Cluster } from "@chronik/client";
import { type DescribeConfigsResponse, describeConfigs, errorCodes } from "@chronik/kafka-protocol";
import { SCHEDULE_SOURCE } from "@chronik/kafka-protocol/internal";
import { RESOURCE_TYPES } from "./configs.ts";

/** The source of a value that is set on a topic. */
const TOPIC_SOURCE = 1;
const MESSAGE_BYTES = "max.message.bytes";
/** The default of `socket.request.max.bytes`. An imported topic may allow more, but a new one would be rejected. */
const MESSAGE_BYTES_MAX = 100 * 1024 * 1024;
const MIN_ISR = "min.insync.replicas";

type Configs = DescribeConfigsResponse["results"][number]["configs"];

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
  const { errorCode, partitions = [] } = (await cluster.describe([topic])).topics[0] ?? {};
  const isHidden = errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED;
  const configs = isHidden || partitions.length > 0 ? await readSettings(cluster, topic, isHidden) : [];
  // A partition that is being moved has additional replicas.
  const replicaCount = partitions.reduce((least, { replicaNodes }) => Math.min(least, replicaNodes.length), Infinity);
  const inheritsReplicas = chosen === undefined && partitions.length > 0 && replicaCount > 1;
  const lacksScheduling = configs.length > 0 && !configs.some(({ name, value }) => name === SCHEDULE_SOURCE && value);
  if (isHidden && chosen === undefined && lacksScheduling) warnOfHiddenReplicas(topic);
  const names = inheritsReplicas || (isHidden && chosen === undefined) ? [MESSAGE_BYTES, MIN_ISR] : [MESSAGE_BYTES];
  return {
    replicationFactor: inheritsReplicas ? replicaCount : chosen,
    configs: raisedAmong(configs.filter(({ name }) => names.includes(name))),
  };
}

/**
 * Returns nothing if the client may not read them.
 *
 * @param mayBeMissing Whether the metadata has left it open that the topic exists.
 */
async function readSettings(cluster: Cluster, topic: string, mayBeMissing: boolean): Promise<Configs> {
  const configurationKeys = [MESSAGE_BYTES, MIN_ISR, SCHEDULE_SOURCE];
  const resources = [{ resourceType: RESOURCE_TYPES.topic, resourceName: topic, configurationKeys }];
  const body = { resources, includeSynonyms: true, includeDocumentation: false };
  const result = (await cluster.request("any", describeConfigs, body)).results[0]!;
  if (result.errorCode === errorCodes.TOPIC_AUTHORIZATION_FAILED) return [];
  if (result.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) {
    if (mayBeMissing) return [];
    throw new ClientError("NOT_NOW", `topic ${topic} is not visible on every broker yet`);
  }
  cluster.checkResponse(describeConfigs, `topic ${topic}`, result);
  return result.configs;
}

/**
 * Returns the topic's overrides that exceed the cluster's default. The synonyms list the override, then the default.
 */
function raisedAmong(configs: Configs): InheritedSettings["configs"] {
  return configs.flatMap(({ name, synonyms: [own, inherited] }) => {
    if (own?.source !== TOPIC_SOURCE) return [];
    const value = Math.min(Number(own.value), name === MESSAGE_BYTES ? MESSAGE_BYTES_MAX : Infinity);
    return value > Number(inherited?.value) ? { name, value: String(value) } : [];
  });
}

function warnOfHiddenReplicas(topic: string): void {
  process.emitWarning(
    `you may not describe ${topic}, so new schedule and dead-letter topics get the cluster's replication factor, ` +
      "which may be lower than the queue's; check them with chronik topics describe",
    { type: "QueueWarning" },
  );
}
