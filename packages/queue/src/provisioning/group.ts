/** The settings that make a share group a worker of a queue. */
import { awaitConfigs, type Cluster, changeConfigs, configItems, type QueueName } from "@chronik/client";
import { QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import { configure, isSupported, readGroupConfigs } from "./configs.ts";

export const COPY_RECORD = "errors.deadletterqueue.copy.record.enable";
/** Apache Kafka rejects the name. */
export const COPY_HEADERS = "errors.deadletterqueue.copy.headers.enable";
export const ISOLATION_LEVEL = "share.isolation.level";

/** Returns the queues that a group has declared. */
export function queuesOf(configs: ReadonlyMap<string, string | null | undefined>): string[] {
  return configItems(configs.get(QUEUE_TOPICS));
}

/**
 * Appends to the list, so that the processes of other queues with this group do not overwrite each other.
 *
 * @returns False if the cluster is Apache Kafka, which has no such list.
 */
export async function declareGroup(cluster: Cluster, { topic, group }: QueueName): Promise<boolean> {
  const resource = { type: "group", name: group } as const;
  const changes = [{ name: QUEUE_TOPICS, value: topic, operation: "append" }] as const;
  if (!(await isSupported(changeConfigs(cluster, resource, changes)))) return false;
  await awaitConfigs(cluster, resource, changes);
  return true;
}

/** Sets what is the default only for the groups of a declared queue. */
export async function skipAbortedJobs(cluster: Cluster, group: string): Promise<void> {
  if ((await readGroupConfigs(cluster, group)).has(ISOLATION_LEVEL)) return;
  await configure(cluster, { type: "group", name: group }, { [ISOLATION_LEVEL]: "read_committed" });
}

/** Makes the broker copy a job's headers to its dead letter, if the cluster supports that. */
export async function copyHeaders(cluster: Cluster, group: string): Promise<void> {
  await isSupported(configure(cluster, { type: "group", name: group }, { [COPY_HEADERS]: true }));
}
