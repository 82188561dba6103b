/** Kafka's replication throttle settings (KIP-73). */
import { type ConfigDefinition, limitConfig, splitList } from "./config-definition.ts";
import type { TopicSettings } from "./setting.ts";

/** Node configurations. They are dynamic only, so every node knows the rates of all others from the metadata. */
export const THROTTLED_RATE_CONFIGS = {
  "follower.replication.throttled.rate": limitConfig({
    min: 0,
    doc:
      "The maximum bytes per second that the node receives, from all leaders together, for its out-of-sync " +
      "replicas that are listed in follower.replication.throttled.replicas.",
  }),
  "leader.replication.throttled.rate": limitConfig({
    min: 0,
    doc:
      "The maximum bytes per second that the node sends to out-of-sync followers of the partitions for which it is " +
      "listed in leader.replication.throttled.replicas.",
  }),
} as const;

/** Topic configurations. */
export const THROTTLED_REPLICAS_CONFIGS = {
  "follower.replication.throttled.replicas": {
    definition: replicasConfig(
      "The replicas that follower.replication.throttled.rate applies to while they are out of sync, as a list of " +
        "partition:node, or * for all.",
    ),
    nodeName: null,
    member: null,
    isInKafka: true,
  },
  "leader.replication.throttled.replicas": {
    definition: replicasConfig(
      "The replicas that leader.replication.throttled.rate applies to while they lead, as a list of partition:node, " +
        "or * for all. In-sync followers are never throttled.",
    ),
    nodeName: null,
    member: null,
    isInKafka: true,
  },
} as const satisfies TopicSettings;

/** Accepts `*` or a list of partition:node pairs, such as `0:1,1:2`. */
function replicasConfig(doc: string): ConfigDefinition<readonly string[], string> {
  return {
    type: "list",
    default: "",
    doc,
    parse(text) {
      const items = splitList(text);
      if (items.join() === "*" || items.every((item) => /^\d+:\d+$/.test(item))) return { ok: true, value: items };
      return { ok: false, problem: "must be * or a list of partition:node" };
    },
  };
}
