import type { Cluster, Destination } from "@chronik/client";
import { describeConfigs, errorCodes } from "@chronik/kafka-protocol";
import type { ConfigEntry } from "../../api.ts";
import { type ApiRequest, RequestError } from "./api-request.ts";

const TOPIC = 2;
const BROKER = 4;

/** Keyed by Kafka's ConfigSource ids. */
const SOURCES: Readonly<Record<number, ConfigEntry["source"]>> = {
  1: "topic",
  2: "dynamic",
  3: "dynamic",
  4: "static",
  5: "default",
};

/** `GET configs/broker/<id>` */
export async function readBrokerConfigs({ cluster }: ApiRequest, [id]: readonly string[]): Promise<ConfigEntry[]> {
  if (!/^\d{1,10}$/.test(id!)) throw new RequestError(400, "the node id must be a number, as in /api/configs/broker/1");
  return readConfigs(cluster, Number(id), BROKER, id!);
}

export async function readTopicConfigs({ cluster, facts }: ApiRequest, name: string): Promise<ConfigEntry[]> {
  return (await readConfigs(cluster, "any", TOPIC, name)).map((entry) => {
    const value = entry.source === "topic" ? facts.derivedDefaults[entry.name] : null;
    return typeof value === "string" ? { inherited: { name: entry.name, value }, ...entry } : entry;
  });
}

async function readConfigs(cluster: Cluster, target: Destination, type: number, name: string): Promise<ConfigEntry[]> {
  const resources = [{ resourceType: type, resourceName: name, configurationKeys: null }];
  const body = { resources, includeSynonyms: type === TOPIC, includeDocumentation: true };
  const found = (await cluster.request(target, describeConfigs, body)).results[0]!;
  if (found.errorCode !== errorCodes.NONE) {
    const what = `${type === TOPIC ? "topic" : "node"} ${name}`;
    throw cluster.responseError(describeConfigs, what, found.errorCode, found.errorMessage);
  }
  return found.configs
    .map(({ name: config, value, isSensitive, configSource, documentation, synonyms }): ConfigEntry => {
      const source = SOURCES[configSource] ?? "default";
      // The first synonym is the override itself.
      const next = source === "topic" ? synonyms[1] : undefined;
      return {
        name: config,
        value: isSensitive ? null : value,
        source,
        ...(typeof next?.value === "string" && { inherited: { name: next.name, value: next.value } }),
        documentation: documentation || null,
      };
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
