/** Reads the settings that make a topic and a group a queue. */
import { QUEUE_ENABLE, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import type { Cluster } from "../cluster.ts";
import { type Config, configItems, readConfigs } from "../configs/configs.ts";
import { readSoon, unlessDenied } from "./inspection.ts";
import type { QueueName } from "./names.ts";

/**
 * Returns the settings that are set on the group itself.
 *
 * @throws ClientError
 */
export async function readGroupConfigs(cluster: Cluster, group: string, timeoutMs?: number): Promise<Config[]> {
  const read = () => readConfigs(cluster, { type: "group", name: group });
  const configs = await readSoon(`the configuration of group ${group}`, read, timeoutMs);
  return configs.filter(({ source }) => source === "group");
}

/**
 * Returns whether the group has declared the topic, or is named after a declared topic. A setting that the client may
 * not read declares nothing.
 *
 * @throws ClientError
 */
export async function isDeclared(
  cluster: Cluster,
  { topic, group }: QueueName,
  groupConfigs: readonly Config[] | null,
): Promise<boolean> {
  if (configItems(valueIn(groupConfigs, QUEUE_TOPICS)).includes(topic)) return true;
  if (group !== topic) return false;
  const read = () => readConfigs(cluster, { type: "topic", name: topic });
  return isTrue(valueIn(await unlessDenied(readSoon(`the configuration of topic ${topic}`, read)), QUEUE_ENABLE));
}

export function valueIn(configs: readonly Config[] | null, name: string): string | null {
  return configs?.find((config) => config.name === name)?.value ?? null;
}

export function isTrue(value: string | null): boolean {
  return value?.trim().toLowerCase() === "true";
}
