import { describeShareGroupOffsets } from "@chronik/kafka-protocol";
import { Brokers } from "../brokers.ts";
import type { Cluster } from "../cluster.ts";

/** Version 1 is the first with the lag. */
const OPTIONS = { versionMin: 1, timeoutMs: 15_000 };

/** Returns the total lag of the share group named after the topic, or undefined if no node reports all of it. */
export async function fetchShareLag(
  cluster: Cluster,
  topic: string,
  partitionCount: number,
): Promise<number | undefined> {
  const partitions = Array.from({ length: partitionCount }, (_, index) => index);
  const body = { groups: [{ groupId: topic, topics: [{ topicName: topic, partitions }] }] };
  using brokers = new Brokers(cluster.access);
  // Every node but the coordinator responds with an error.
  for (const nodeId of cluster.nodeIds) {
    const { groups } = await brokers.request(cluster.address(nodeId), describeShareGroupOffsets, body, OPTIONS);
    const known = groups[0]?.topics[0]?.partitions.filter(({ errorCode, lag }) => errorCode === 0 && lag >= 0);
    if (known?.length === partitionCount) return known.reduce((sum, { lag }) => sum + lag, 0);
  }
  return undefined;
}
