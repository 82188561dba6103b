/** Finds out which group a caller means that names only a topic. */

import { QUEUE_PAUSED_TOPICS, QUEUE_TOPICS } from "@chronik/kafka-protocol/internal";
import type { Cluster } from "../cluster.ts";
import { configItems } from "../configs/configs.ts";
import { isUnsupported } from "../unsupported.ts";
import { findQueues } from "./find-queues.ts";
import { isDenied, unlessDenied } from "./inspection.ts";
import { readGroupConfigs, valueIn } from "./queue-configs.ts";
import { readStartOffsets } from "./queue-counts.ts";

export interface DefaultGroups {
  /** The groups that the caller may mean. If there are none, the group that is named after the topic applies. */
  readonly groups: readonly string[];
  /** Whether the group that is named after the topic has read it, so that no later group takes its place. */
  readonly isFinal: boolean;
}

/**
 * Returns the group that is named after the topic if it is in use or the client may not find out, and otherwise the
 * topic's other groups.
 *
 * @throws ClientError
 */
export async function findDefaultGroups(cluster: Cluster, topic: string): Promise<DefaultGroups> {
  try {
    if ((await readStartOffsets(cluster, { topic, group: topic })).size > 0) return { groups: [topic], isFinal: true };
    // A group reads nothing if it was paused before its first job, and a resume must still reach it.
    const configs = await unlessDenied(readGroupConfigs(cluster, topic));
    if ([QUEUE_TOPICS, QUEUE_PAUSED_TOPICS].some((name) => configItems(valueIn(configs, name)).includes(topic)))
      return { groups: [topic], isFinal: false };
    const others = (await findQueues(cluster)).filter((queue) => queue.topic === topic && queue.group !== topic);
    return { groups: others.map(({ group }) => group), isFinal: false };
  } catch (error) {
    if (isDenied(error) || isUnsupported(error)) return { groups: [topic], isFinal: false };
    throw error;
  }
}
