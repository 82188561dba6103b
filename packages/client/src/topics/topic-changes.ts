import { createTopics, deleteTopics, errorCodes } from "@chronik/kafka-protocol";
import { ClientError } from "../client-error.ts";
import { type Cluster, RETRY_TIMEOUT_MS, withRetries } from "../cluster.ts";
import { findLeaders, lookUpPartitions, unknownTopic } from "./partitions.ts";

export interface NewTopic {
  readonly name: string;
  /** The cluster's default applies if this or `replicationFactor` is omitted. */
  readonly partitions?: number | undefined;
  readonly replicationFactor?: number | undefined;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

/** The outcome for one topic of a request. */
export interface TopicResult {
  readonly name: string;
  readonly error: ClientError | null;
}

/** Selects the cluster's default. */
const DEFAULT = -1;

/**
 * Creates topics, and waits until their partitions have leaders.
 *
 * @throws ClientError if the request fails as a whole.
 */
export async function addTopics(cluster: Cluster, wanted: readonly NewTopic[]): Promise<TopicResult[]> {
  const topics = wanted.map(({ name, partitions = DEFAULT, replicationFactor = DEFAULT, configs }) => {
    return { name, numPartitions: partitions, replicationFactor, assignments: [], configs };
  });
  const body = { topics, timeoutMs: RETRY_TIMEOUT_MS, validateOnly: false };
  const response = await cluster.request(await cluster.controller(), createTopics, body);
  const results: TopicResult[] = [];
  for (const { name, errorCode, errorMessage } of response.topics) {
    const isCreated = errorCode === errorCodes.NONE;
    if (isCreated) await waitForLeaders(cluster, name);
    const error = isCreated ? null : cluster.responseError(createTopics, `topic ${name}`, errorCode, errorMessage);
    results.push({ name, error });
  }
  return results;
}

async function waitForLeaders(cluster: Cluster, topic: string): Promise<void> {
  try {
    await withRetries(async () => findLeaders(cluster, await lookUpPartitions(cluster, topic)));
  } catch (error) {
    // The Create permission does not imply Describe, and the topic exists either way.
    if (!(error instanceof ClientError) || error.kafkaCode !== errorCodes.TOPIC_AUTHORIZATION_FAILED) throw error;
  }
}

/**
 * Deletes topics.
 *
 * @throws ClientError if the request fails as a whole.
 */
export async function removeTopics(cluster: Cluster, names: readonly string[]): Promise<TopicResult[]> {
  const body = { topicNames: names, timeoutMs: RETRY_TIMEOUT_MS };
  // Version 6 and later can also identify topics by id.
  const { responses } = await cluster.request(await cluster.controller(), deleteTopics, body, { versionMax: 5 });
  return responses.map(({ name, errorCode, errorMessage }) => {
    if (errorCode === errorCodes.NONE) return { name: name!, error: null };
    if (errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) return { name: name!, error: unknownTopic(name!) };
    return { name: name!, error: cluster.responseError(deleteTopics, `topic ${name}`, errorCode, errorMessage) };
  });
}
