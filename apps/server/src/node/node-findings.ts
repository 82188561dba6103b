import type { BrokerNode } from "@chronik/broker";
import { assemblyOf, effectiveTopicConfig, NO_LEADER, topicNamed } from "@chronik/broker/internal";
import { availabilityFindings, findingsOf, type HealthFinding, rankFindings } from "@chronik/client";

/** Returns the findings of `chronik status` as far as this node knows them. Null before its storage is open. */
export function nodeFindings(broker: BrokerNode | undefined): HealthFinding[] | null {
  const opened = broker && assemblyOf(broker);
  if (!opened) return null;
  const { config } = opened.services;
  const { image } = opened.log.metadata;
  const availability = availabilityFindings({
    downNodes: [...image.nodes.values()].filter(({ fenced }) => fenced).map(({ nodeId }) => nodeId),
    partitions: [...image.topics.values()].flatMap(({ name: topic, internal, partitions }) =>
      partitions.map(({ partition, leader, replicas, isr: inSync }) => {
        const isInternal = internal === true;
        return { topic, isInternal, partition, leader: leader === NO_LEADER ? null : leader, replicas, inSync };
      }),
    ),
    minInSync: (topic) =>
      effectiveTopicConfig(config.topicDefaults, topicNamed(image, topic)!.configs).minInsyncReplicas,
  });
  return rankFindings([...availability, ...findingsOf([opened.health.checks.report()])]);
}
