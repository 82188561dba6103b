import { describeConfigs, errorCodes, incrementalAlterConfigs, updateFeatures } from "@chronik/kafka-protocol";
import type { Cluster, Destination } from "../cluster.ts";
import { awaitPropagation } from "../propagation.ts";
import { unknownTopic } from "../topics/partitions.ts";

/**
 * The owner of a configuration. `cluster` holds the dynamic defaults of all brokers, and `brokerLogger` the log levels
 * of one broker.
 */
export type ConfigResource =
  | { readonly type: "topic" | "group"; readonly name: string }
  | { readonly type: "broker" | "brokerLogger"; readonly id: number }
  | { readonly type: "cluster" };

/** Where a value is set: dynamically on a type of resource, in the node's startup configuration, or nowhere. */
export type ConfigSource = ConfigResource["type"] | "static" | "default";

export interface Config {
  readonly name: string;
  /** Null if the value is unset or sensitive. */
  readonly value: string | null;
  readonly source: ConfigSource;
  readonly sensitive: boolean;
  readonly readOnly: boolean;
  readonly documentation: string | null;
}

/** A new value for a setting. Null deletes the override. */
export interface ConfigChange {
  readonly name: string;
  readonly value: string | null;
  /** Adds the items of `value` to a list, or removes them from it. By default, `value` replaces the setting. */
  readonly operation?: "append" | "subtract" | undefined;
}

const RESOURCE_TYPES = { topic: 2, broker: 4, cluster: 4, brokerLogger: 8, group: 32 } as const;
const SOURCES: Readonly<Record<number, ConfigSource>> = {
  1: "topic",
  2: "broker",
  3: "cluster",
  4: "static",
  6: "brokerLogger",
  8: "group",
};
const OPERATIONS = { set: 0, delete: 1, append: 2, subtract: 3 } as const;
const HOLD = "feature.level.hold";

/** Returns the name of a resource for messages, such as "topic orders". */
export function configResourceName(resource: ConfigResource): string {
  if (resource.type === "cluster") return "the cluster";
  if (resource.type === "brokerLogger") return `the logger of broker ${resource.id}`;
  return "id" in resource ? `broker ${resource.id}` : `${resource.type} ${resource.name}`;
}

/** Reads all settings of a resource, sorted by name. For the cluster, brokers report only the dynamic defaults. */
export async function readConfigs(
  cluster: Cluster,
  resource: ConfigResource,
  from: Destination = destinationOf(resource),
): Promise<Config[]> {
  const resources = [{ ...encode(resource), configurationKeys: null }];
  const body = { resources, includeSynonyms: false, includeDocumentation: true };
  const result = (await cluster.request(from, describeConfigs, body)).results[0]!;
  if (resource.type === "topic" && result.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) {
    throw unknownTopic(resource.name);
  }
  cluster.checkResponse(describeConfigs, configResourceName(resource), result);
  const configs = result.configs.map(({ name, value, configSource, isSensitive, readOnly, documentation }) => ({
    name,
    value: isSensitive ? null : value,
    source: SOURCES[configSource] ?? "default",
    sensitive: isSensitive,
    readOnly,
    documentation: documentation || null,
  }));
  return configs.sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** Returns the items of a setting that is a list. */
export function configItems(value: string | null | undefined): string[] {
  return (value ?? "").split(",").flatMap((item) => item.trim() || []);
}

/** Changes settings of one resource atomically. Other settings keep their values. */
export async function changeConfigs(
  cluster: Cluster,
  resource: ConfigResource,
  changes: readonly ConfigChange[],
  { validateOnly = false }: { readonly validateOnly?: boolean } = {},
): Promise<void> {
  const configs = changes.map(({ name, value, operation }) => ({
    name,
    value,
    configOperation: OPERATIONS[operation ?? (value === null ? "delete" : "set")],
  }));
  const body = { resources: [{ ...encode(resource), configs }], validateOnly };
  const { responses } = await cluster.request(destinationOf(resource), incrementalAlterConfigs, body);
  // Ending the hold on the feature level requires the permission of UpdateFeatures, which a denial must name.
  const endsHold = resource.type === "cluster" && changes.some(({ name, value }) => name === HOLD && value === null);
  const api = endsHold ? updateFeatures : incrementalAlterConfigs;
  cluster.checkResponse(api, configResourceName(resource), responses[0]!);
}

/** Waits until the result of {@link changeConfigs} is visible to the next {@link readConfigs}. */
export function awaitConfigs(
  cluster: Cluster,
  resource: ConfigResource,
  changes: readonly ConfigChange[],
): Promise<void> {
  // A broker changes its log level before it responds.
  if (resource.type === "brokerLogger") return Promise.resolve();
  return awaitPropagation(cluster, async (broker) => {
    if (resource.type === "broker" && resource.id !== broker) return true;
    const overrides = (await readConfigs(cluster, resource, broker)).filter(({ source }) => source === resource.type);
    return changes.every(({ name, value, operation }) => {
      const found = overrides.find((each) => each.name === name);
      if (operation !== undefined) {
        const items = configItems(found?.value);
        return configItems(value).every((item) => items.includes(item) === (operation === "append"));
      }
      return value === null ? found === undefined : found !== undefined && (found.value ?? value) === value;
    });
  });
}

/** Changes settings, and waits until all brokers use them. Sends no request if there are no changes. */
export async function applyConfigs(
  cluster: Cluster,
  resource: ConfigResource,
  changes: readonly ConfigChange[],
): Promise<void> {
  if (changes.length === 0) return;
  await changeConfigs(cluster, resource, changes);
  await awaitConfigs(cluster, resource, changes);
}

/** Only a broker itself knows and validates its configuration. */
function destinationOf(resource: ConfigResource): Destination {
  return "id" in resource ? resource.id : "any";
}

function encode(resource: ConfigResource): { readonly resourceType: number; readonly resourceName: string } {
  const resourceType = RESOURCE_TYPES[resource.type];
  if (resource.type === "cluster") return { resourceType, resourceName: "" };
  return { resourceType, resourceName: "id" in resource ? String(resource.id) : resource.name };
}
