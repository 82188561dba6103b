import { describeShareGroupOffsets } from "@chronik/kafka-protocol";
import type { Cluster } from "../cluster.ts";
import { decodeResponse, encodeRequest, sendRequest } from "../wire.ts";

/** Version 1 is the first with the lag. */
const DESCRIBE_OFFSETS = { api: describeShareGroupOffsets, version: 1 };
const REQUEST_MS_MAX = 15_000;

/** Returns the total lag of the share group named after the topic, or undefined if no node reports all of it. */
export async function fetchShareLag(
  cluster: Cluster,
  topic: string,
  partitionCount: number,
): Promise<number | undefined> {
  const partitions = Array.from({ length: partitionCount }, (_, index) => index);
  const request = encodeRequest(DESCRIBE_OFFSETS, {
    groups: [{ groupId: topic, topics: [{ topicName: topic, partitions }] }],
  });
  // Every node but the coordinator responds with an error.
  for (const nodeId of cluster.nodeIds) {
    const { groups } = decodeResponse(
      DESCRIBE_OFFSETS,
      await sendRequest(cluster.address(nodeId), request, REQUEST_MS_MAX),
    );
    const known = groups[0]?.topics[0]?.partitions.filter(({ errorCode, lag }) => errorCode === 0 && lag >= 0);
    if (known?.length === partitionCount) return known.reduce((sum, { lag }) => sum + lag, 0);
  }
  return undefined;
}
