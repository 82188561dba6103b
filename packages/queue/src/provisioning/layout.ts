/** Compares an existing topic with the layout that `setup` requests. A worker may have created it a moment earlier. */
import { ClientError, type Cluster, findOffsets, findPartitions, LATEST, withRetries } from "@chronik/client";
import { createPartitions, errorCodes } from "@chronik/kafka-protocol";
import type { SetupOptions } from "../types.ts";
import { warn } from "../warnings.ts";
import { rejectionOf } from "./configs.ts";

const TIMEOUT_MS = 15_000;

/** Adds partitions to a topic that has never had a job, and warns of what remains smaller than requested. */
export async function adoptLayout(cluster: Cluster, topic: string, wanted: SetupOptions): Promise<void> {
  if (wanted.partitions === undefined && wanted.replicationFactor === undefined) return;
  const { partitions = [] } = (await cluster.describe([topic])).topics[0] ?? {};
  const { partitions: count = 0, replicationFactor = 0 } = wanted;
  // The client may not describe the topic.
  if (partitions.length === 0) return;
  if (partitions.some(({ replicaNodes }) => replicaNodes.length < replicationFactor)) {
    warn(`${topic} already exists with fewer than ${replicationFactor} replicas; setup() does not add replicas`);
  }
  if (partitions.length >= count) return;
  const problem = (await hasHadJobs(cluster, topic))
    ? "more would move the keys of its jobs; to accept that, add them with chronik topics"
    : await rejectionOf(cluster, addPartitions(cluster, topic, count));
  if (problem !== null) warn(`${topic} keeps ${partitions.length} partitions instead of ${count}: ${problem}`);
}

export async function hasHadJobs(cluster: Cluster, topic: string): Promise<boolean> {
  const ends = await findOffsets(cluster, await findPartitions(cluster, topic), LATEST);
  return [...ends.values()].some((end) => end > 0);
}

async function addPartitions(cluster: Cluster, topic: string, count: number): Promise<void> {
  const body = { topics: [{ name: topic, count, assignments: null }], timeoutMs: TIMEOUT_MS, validateOnly: false };
  const result = (await cluster.request(await cluster.controller(), createPartitions, body)).results[0]!;
  // Another process has added them.
  if (result.errorCode === errorCodes.INVALID_PARTITIONS && (await findPartitions(cluster, topic)).length >= count)
    return;
  cluster.checkResponse(createPartitions, `topic ${topic}`, result);
  await withRetries(async () => {
    if ((await findPartitions(cluster, topic)).length >= count) return;
    throw new ClientError("NOT_NOW", `the new partitions of ${topic} are not visible yet`);
  });
}
