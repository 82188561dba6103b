import type { BrokerNode } from "@chronik/broker";
import { assemblyOf, effectiveTopicConfig, NO_LEADER, topicNamed } from "@chronik/broker/internal";
import { availabilityFindings, formatFinding, type HealthFinding, rankFindings } from "@chronik/client";

/**
 * Returns the findings of `chronik status` as far as this node knows them.
 *
 * @param broker Must have opened its storage.
 */
export function nodeFindings(broker: BrokerNode): HealthFinding[] {
  const opened = assemblyOf(broker)!;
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
  const { findings } = opened.health.checks.report();
  // The findings above cover the same partitions as `outOfSync`, and name the cause.
  const reported = findings.filter(({ kind }) => kind !== "outOfSync").map((finding) => formatFinding(finding, []));
  return rankFindings([...availability, ...reported]);
}
