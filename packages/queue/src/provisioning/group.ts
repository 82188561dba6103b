/** The settings that make a share group a worker of a queue. */
import { awaitConfigs, type Cluster, changeConfigs, configItems, type QueueName } from "@chronik/client";
import { QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { asUnsupported, configure, isInvalidConfig } from "./configs.ts";

export const COPY_RECORD = "errors.deadletterqueue.copy.record.enable";
/** Apache Kafka rejects the name. */
export const COPY_HEADERS = "errors.deadletterqueue.copy.headers.enable";

/** Returns the queues that a group has declared. */
export function queuesOf(configs: ReadonlyMap<string, string | null | undefined>): string[] {
  return configItems(configs.get(QUEUE_TOPICS));
}

/** Appends to the list, so that the processes of other queues with this group do not overwrite each other. */
export async function declareGroup(cluster: Cluster, { topic, group }: QueueName): Promise<void> {
  const resource = { type: "group", name: group } as const;
  const changes = [{ name: QUEUE_TOPICS, value: topic, operation: "append" }] as const;
  await changeConfigs(cluster, resource, changes).catch((error) => Promise.reject(asUnsupported(error)));
  await awaitConfigs(cluster, resource, changes);
}

/** Makes the broker copy a job's headers to its dead letter, if the cluster supports that. */
export async function copyHeaders(cluster: Cluster, group: string): Promise<void> {
  await configure(cluster, { type: "group", name: group }, { [COPY_HEADERS]: true }).catch((error) => {
    if (!isInvalidConfig(error)) throw error;
  });
}
