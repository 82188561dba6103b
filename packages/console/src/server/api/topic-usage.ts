import {
  ClientError,
  type Cluster,
  EARLIEST,
  groupsOn,
  isRetriableError,
  keyOf,
  LATEST,
  type ReplicaSizes,
  readOffsetGaps,
  readReplicaSizes,
  shareOffsetsOn,
} from "@chronik/client";
import { errorCodes, offsetFetch } from "@chronik/kafka-protocol";
import { countOffsets } from "@chronik/kafka-protocol/internal";
import type { TopicUsage } from "../../api.ts";
import type { ApiRequest } from "./api-request.ts";
import { type LedPartition, lookUpOffsets } from "./offsets.ts";
import { findTopicPage } from "./topics.ts";

const GROUPS_NAMED_MAX = 10;
/** A broker reads the offsets of all groups of a request synchronously, so keep requests small. */
const GROUPS_PER_REQUEST = 100;

/** `GET topic-usage` */
export async function readTopicUsage(request: ApiRequest): Promise<TopicUsage> {
  const { cluster } = request;
  const topics = (await findTopicPage(request)).topics.map(({ name, partitions }) => ({
    name: name!,
    partitions: partitions.map(({ partitionIndex: partition, leaderId }) => ({ topic: name!, partition, leaderId })),
  }));
  if (topics.length === 0) return { sizesDenied: null, topics: [] };
  const all = topics.flatMap(({ partitions }) => partitions);
  const [starts, ends, gaps, { sizes, sizesDenied }, consumers] = await Promise.all([
    lookUpOffsets(cluster, all, { timestamp: EARLIEST }),
    lookUpOffsets(cluster, all, { timestamp: LATEST }),
    readOffsetGaps(cluster, all),
    readSizesUnlessDenied(cluster),
    findConsumers(cluster),
  ]);
  const sizeOf = (partition: LedPartition) => sizes.get(keyOf(partition))?.get(partition.leaderId);
  const countOf = (partition: LedPartition) => {
    const start = starts.get(keyOf(partition));
    const end = ends.get(keyOf(partition));
    return start && end && countOffsets(gaps.get(keyOf(partition)), start.offset, end.offset);
  };
  return {
    sizesDenied,
    topics: topics.map(({ name, partitions }) => {
      const groups = [...(consumers?.get(name) ?? [])].sort();
      return {
        name,
        sizeBytes: sumOf(partitions.map(sizeOf)),
        recordCount: sumOf(partitions.map(countOf))?.toString() ?? null,
        groupCount: consumers === null ? null : groups.length,
        groups: groups.slice(0, GROUPS_NAMED_MAX),
      };
    }),
  };
}

/** Returns null if any value is missing, because a partial sum would look like data loss. */
function sumOf(values: readonly (number | undefined)[]): number | null {
  return values.every((value) => value !== undefined) ? values.reduce((sum, value) => sum + value, 0) : null;
}

async function readSizesUnlessDenied(cluster: Cluster): Promise<{ sizes: ReplicaSizes; sizesDenied: string | null }> {
  try {
    return { sizes: await readReplicaSizes(cluster), sizesDenied: null };
  } catch (error) {
    const isDenied = error instanceof ClientError && error.kafkaCode === errorCodes.CLUSTER_AUTHORIZATION_FAILED;
    if (!isDenied) throw error;
    return { sizes: new Map(), sizesDenied: error.message };
  }
}

/** Returns the groups that have offsets, by topic. Returns null if a coordinator is unavailable. */
async function findConsumers(cluster: Cluster): Promise<ReadonlyMap<string, ReadonlySet<string>> | null> {
  const consumers = new Map<string, Set<string>>();
  const add = (topic: string, group: string) => consumers.getOrInsertComputed(topic, () => new Set()).add(group);
  const readCoordinator = async (broker: number) => {
    const listed = await groupsOn(cluster, broker);
    for (const [group, offsets] of await shareOffsetsOn(cluster, broker, listed)) {
      for (const { topic } of offsets) add(topic, group);
    }
    const all = listed
      .filter(({ groupType }) => groupType !== "share")
      .map(({ groupId }) => ({ groupId, topics: null }));
    for (let at = 0; at < all.length; at += GROUPS_PER_REQUEST) {
      const body = { groups: all.slice(at, at + GROUPS_PER_REQUEST) };
      // Version 10 and later identify topics by id.
      for (const group of (await cluster.request(broker, offsetFetch, body, { versionMax: 9 })).groups) {
        // A viewer who may describe the cluster can list groups without being allowed to describe them.
        if (group.errorCode === errorCodes.GROUP_AUTHORIZATION_FAILED) continue;
        cluster.checkResponse(offsetFetch, `group ${group.groupId}`, group);
        for (const { name } of group.topics) add(name, group.groupId);
      }
    }
  };
  try {
    await Promise.all((await cluster.brokers()).map(readCoordinator));
    return consumers;
  } catch (error) {
    if (isRetriableError(error)) return null;
    throw error;
  }
}
