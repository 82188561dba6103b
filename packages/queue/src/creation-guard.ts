/** Keeps automatic topic creation from replacing a deleted queue with an ordinary topic, whose retention loses jobs. */
import type { Cluster } from "@chronik/client";
import { nodeClock } from "@chronik/common";
import { errorCodes } from "@chronik/kafka-protocol";

/** A sender polls a topic that stays missing, and brokers log every denied request. */
const REPEAT_INTERVAL_MS = 5000;

/**
 * Returns a view of the cluster for the sender of one topic. If the topic is missing, the view calls `prepare` before
 * it allows automatic creation, which remains the fallback for a client that cannot create the queue.
 */
export function guardCreation(cluster: Cluster, prepare: () => Promise<void>): Cluster {
  let repeatAtMs = 0;
  const describe: Cluster["describe"] = async (topics, creating, from) => {
    const response = await cluster.describe(topics, false, from);
    if (!creating) return response;
    if (response.topics[0]?.errorCode !== errorCodes.UNKNOWN_TOPIC_OR_PARTITION) {
      repeatAtMs = 0;
      return response;
    }
    if (nodeClock.monotonicMs() >= repeatAtMs) {
      await prepare();
      repeatAtMs = nodeClock.monotonicMs() + REPEAT_INTERVAL_MS;
    }
    return cluster.describe(topics, true, from);
  };
  return new Proxy(cluster, {
    get(target, name) {
      if (name === "describe") return describe;
      const member: unknown = Reflect.get(target, name);
      // A proxy does not have its target's private fields.
      return typeof member === "function" ? member.bind(target) : member;
    },
  });
}
