import { errorCodes } from "@chronik/kafka-protocol";
import type { Cluster } from "../cluster.ts";
import { OFFSETS_TOPIC } from "../groups/groups.ts";

/**
 * Returns whether the cluster has never had a group. Looking up a coordinator creates the offsets topic, and a caller
 * that only reads must not have that side effect.
 */
export async function hasNoOffsetsTopic(cluster: Cluster): Promise<boolean> {
  const { topics } = await cluster.describe([OFFSETS_TOPIC]);
  return topics[0]?.errorCode === errorCodes.UNKNOWN_TOPIC_OR_PARTITION;
}
