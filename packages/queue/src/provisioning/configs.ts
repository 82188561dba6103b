/** Reads and changes the settings of a queue's topics and group. */
import {
  applyConfigs,
  ClientError,
  type Cluster,
  type ConfigResource,
  NO_SCHEDULE_TOPIC,
  readConfigs,
} from "@chronik/client";
import { describeConfigs, errorCodes } from "@chronik/kafka-protocol";

export type NamedResource = Extract<ConfigResource, { name: string }>;

export interface Settings {
  /** `denied` leaves open whether a topic exists. */
  readonly status: "found" | "missing" | "denied";
  /** The values that are set on the resource itself. */
  readonly own: ReadonlyMap<string, string | null>;
  /** Includes the inherited values. */
  readonly effective: ReadonlyMap<string, string | null>;
}

export const RESOURCE_TYPES = { topic: 2, group: 32 } as const;
const OWN_SOURCES = { topic: 1, group: 8 } as const;
const DENIED: ReadonlySet<number> = new Set([
  errorCodes.TOPIC_AUTHORIZATION_FAILED,
  errorCodes.GROUP_AUTHORIZATION_FAILED,
  // Apache Kafka 3 has no group configurations.
  errorCodes.INVALID_REQUEST,
]);

/** Reads several resources with one request. @throws ClientError */
export async function readSettings(cluster: Cluster, wanted: readonly NamedResource[]): Promise<Settings[]> {
  const resources = wanted.map(({ type, name }) => {
    return { resourceType: RESOURCE_TYPES[type], resourceName: name, configurationKeys: null };
  });
  const body = { resources, includeSynonyms: false, includeDocumentation: false };
  const { results } = await cluster.request("any", describeConfigs, body);
  return wanted.map(({ type, name }) => {
    const result = results.find((each) => each.resourceType === RESOURCE_TYPES[type] && each.resourceName === name)!;
    const status = DENIED.has(result.errorCode)
      ? "denied"
      : NO_SCHEDULE_TOPIC.has(result.errorCode)
        ? "missing"
        : "found";
    if (status === "found") cluster.checkResponse(describeConfigs, `${type} ${name}`, result);
    const own = result.configs.filter(({ configSource }) => configSource === OWN_SOURCES[type]);
    return { status, own: toMap(own), effective: toMap(result.configs) };
  });
}

/** Returns the values that are set on a group. @throws ClientError, also if the client may not read them. */
export async function readGroupConfigs(cluster: Cluster, group: string): Promise<Map<string, string | null>> {
  return toMap((await readConfigs(cluster, { type: "group", name: group })).filter(({ source }) => source === "group"));
}

/** Sets the defined values, deletes the null ones, and waits until all brokers use them. */
export async function configure(
  cluster: Cluster,
  resource: ConfigResource,
  values: Record<string, unknown>,
): Promise<void> {
  const changes = Object.entries(values).flatMap(([name, value]) =>
    value === undefined ? [] : { name, value: value === null ? null : String(value) },
  );
  await applyConfigs(cluster, resource, changes);
}

/** Returns the message if the cluster rejects a step permanently, or null if the step succeeds. */
export async function rejectionOf(cluster: Cluster, step: Promise<unknown>): Promise<string | null> {
  try {
    await step;
    return null;
  } catch (error) {
    if (error instanceof ClientError && error.code === "REFUSED" && !cluster.isAborted) return error.message;
    throw error;
  }
}

export function isInvalidConfig(error: unknown): error is ClientError {
  return error instanceof ClientError && error.kafkaCode === errorCodes.INVALID_CONFIG;
}

/** Awaits the change of a setting that only Chronik has. Returns false if the cluster does not know it. */
export async function isSupported(change: Promise<unknown>): Promise<boolean> {
  try {
    await change;
    return true;
  } catch (error) {
    if (isInvalidConfig(error)) return false;
    throw error;
  }
}

function toMap(configs: readonly { name: string; value: string | null }[]): Map<string, string | null> {
  return new Map(configs.map(({ name, value }) => [name, value]));
}
