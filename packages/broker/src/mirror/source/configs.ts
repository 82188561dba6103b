/** Reads the effective configurations of the source's topics. */
import { describeConfigs, type ResponseOf } from "@chronik/kafka-protocol";
import { SCHEDULE_TARGET } from "@chronik/kafka-protocol/internal";
import type { Task } from "@chronik/wal/internal";
import { CONFIG_RESOURCE } from "../../config/index.ts";
import type { SourceClient } from "./source-client.ts";

const TOPICS_PER_REQUEST = 200;

export type DescribedConfigs = ResponseOf<typeof describeConfigs>["results"][number];

export function* readConfigs(client: SourceClient, topics: readonly string[]): Task<Map<string, DescribedConfigs>> {
  const described = new Map<string, DescribedConfigs>();
  for (let at = 0; at < topics.length; at += TOPICS_PER_REQUEST) {
    const resources = topics.slice(at, at + TOPICS_PER_REQUEST).map((resourceName) => {
      return { resourceType: CONFIG_RESOURCE.topic, resourceName, configurationKeys: null };
    });
    const { results } = yield* client.request(null, describeConfigs, { resources });
    for (const result of results) described.set(result.resourceName, result);
  }
  return described;
}

export function isScheduleTopic(described: DescribedConfigs | undefined): boolean {
  return Boolean(configValue(described, SCHEDULE_TARGET));
}

/** Returns how long the topic keeps tombstones, which is forever unless it is compacted. */
export function deleteRetentionOf(described: DescribedConfigs): number {
  const isCompacted = configValue(described, "cleanup.policy")?.includes("compact") === true;
  return Number((isCompacted && configValue(described, "delete.retention.ms")) || Number.POSITIVE_INFINITY);
}

function configValue(described: DescribedConfigs | undefined, wanted: string): string | null | undefined {
  return described?.configs.find(({ name }) => name === wanted)?.value;
}
