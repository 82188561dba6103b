/** The rules for topics that are less durable than the cluster's size and configuration suggest. */
import { type BrokerOptions, MIN_ISR, ownTopicConfig, shareGroupOptions, UNCLEAN_ELECTIONS } from "../config/index.ts";
import { command, createFinding, type Finding, topicArgument } from "../finding.ts";
import {
  ALL_NODES,
  electionConfigs,
  type MetadataImage,
  mayHaveCopiedDefaults,
  NO_LEADER,
  neededInSync,
  REPLICATION_FACTOR_STANDARD,
  SHARE_STATE_TOPIC,
  type TopicImage,
  TRANSACTIONS_TOPIC,
} from "../metadata/index.ts";

/** The startup settings with which topics are compared. */
export interface ConfiguredDurability
  extends Pick<BrokerOptions, "uncleanElections" | "topicDefaults" | "shareGroups"> {
  readonly transactions: Pick<BrokerOptions["transactions"], "topicMinInsyncReplicas">;
}

/** Only a note, because a copied default cannot be distinguished from an override that the operator wants. */
export function checkUncleanElections(
  topic: TopicImage,
  image: MetadataImage,
  configured: ConfiguredDurability,
): Finding | null {
  const { name, configs } = topic;
  if (!mayHaveCopiedDefaults(topic) || ownTopicConfig(UNCLEAN_ELECTIONS, configs) !== true) return null;
  const clusterWide = ownTopicConfig(UNCLEAN_ELECTIONS, image.nodeConfigs.get(ALL_NODES) ?? new Map());
  if (clusterWide ?? configured.uncleanElections) return null;
  return createFinding("uncleanElections", {
    topic: name,
    message: `topic ${name} allows unclean elections, which can lose records, although they are off by default`,
    advice: "an earlier release may have copied the setting from a node's file; delete it if it is unintended",
    commands: [command("configs", "delete", "--topic", name, UNCLEAN_ELECTIONS)],
  });
}

/**
 * Reports a topic that stays at one replica although there are machines for more. That is a problem if the factor may
 * be a former default and the minimum ISR demands more copies. Otherwise it may be deliberate, and is a note.
 */
export function checkSingleCopy(
  topic: TopicImage,
  image: MetadataImage,
  configured: ConfiguredDurability,
  machines: number,
): Finding | null {
  if (machines < 2) return null;
  const { name, partitions } = topic;
  // Replicas cannot be added without a leader to copy from, and the advice would distract from restoring the node.
  if (partitions.some(({ leader }) => leader === NO_LEADER)) return null;
  const single = partitions.find(({ replicas, replicasWanted = 1 }) => replicas.length === 1 && replicasWanted === 1);
  if (single === undefined) return null;
  const minimum = ownTopicConfig(MIN_ISR, electionConfigs(image, topic)) ?? configured.topicDefaults.minInsyncReplicas;
  // A topic that was created with an explicit factor or assignment has no desired replica count.
  const isProblem = minimum > 1 && single.replicasWanted !== undefined && mayHaveCopiedDefaults(topic);
  const factor = Math.min(machines, Math.max(minimum, REPLICATION_FACTOR_STANDARD));
  return createFinding("singleCopy", {
    isProblem,
    topic: name,
    message: `topic ${name} has a single copy in a cluster of ${machines} machines, so one failed disk loses records`,
    advice: isProblem
      ? `${MIN_ISR}=${minimum} has no effect on it; add replicas, or set ${MIN_ISR}=1 on the topic to accept the risk`
      : "add replicas unless that is intended",
    commands: [command("topics", "alter", "--replication-factor", factor, ...topicArgument(name))],
  });
}

/** Earlier releases capped the minimum ISR of the transaction and share state topics at the cluster's size then. */
export function checkStateMinIsr(topic: TopicImage, configured: ConfiguredDurability): Finding | null {
  const { name, internal, configs, partitions } = topic;
  if (!internal || (name !== TRANSACTIONS_TOPIC && name !== SHARE_STATE_TOPIC)) return null;
  const settings = name === TRANSACTIONS_TOPIC ? configured.transactions : shareGroupOptions(configured);
  const wanted = settings.topicMinInsyncReplicas;
  const stored = ownTopicConfig(MIN_ISR, configs) ?? wanted;
  if (partitions.every((partition) => stored >= neededInSync(partition, wanted))) return null;
  const setting =
    name === TRANSACTIONS_TOPIC ? "transaction.state.log.min.isr" : "share.coordinator.state.topic.min.isr";
  return createFinding("weakMinIsr", {
    topic: name,
    message: `topic ${name} has ${MIN_ISR}=${stored}, although ${setting} is ${wanted}`,
    advice: `raise the topic's minimum, or lower ${setting} on all nodes to accept fewer copies`,
    commands: [command("configs", "set", "--topic", name, `${MIN_ISR}=${wanted}`)],
  });
}
