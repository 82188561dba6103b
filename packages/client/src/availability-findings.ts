/**
 * Explains nodes that are down and partitions that are not in sync. `chronik status`, the console and `/status` share
 * these rules. They need only the cluster's metadata, so they also work with Apache Kafka.
 */
import { counted } from "@chronik/common";
import type { MetadataResponse } from "@chronik/kafka-protocol";
import { clientFinding, type HealthFinding } from "./client-findings.ts";
import { comparePartitions, type TopicPartition } from "./topics/partitions.ts";

/** Maximum number of names in a list. */
const NAMED_MAX = 5;

/** A partition and its replicas, by node id. */
export interface ReplicatedPartition extends TopicPartition {
  /** Whether the topic is internal. */
  readonly isInternal: boolean;
  /** Null if the partition is offline. */
  readonly leader: number | null;
  readonly replicas: readonly number[];
  readonly inSync: readonly number[];
}

export interface Availability {
  readonly downNodes: readonly number[];
  readonly partitions: readonly ReplicatedPartition[];
  /** Returns a topic's `min.insync.replicas`. Called only for topics with an under-replicated partition. */
  readonly minInSync: (topic: string) => number;
}

/** Returns all partitions, sorted by topic and number. */
export function replicatedPartitions({ topics }: Pick<MetadataResponse, "topics">): ReplicatedPartition[] {
  const partitions = topics.flatMap(({ name, isInternal, partitions: own }) =>
    own.map(({ partitionIndex: partition, leaderId, replicaNodes: replicas, isrNodes: inSync }) => {
      return { topic: name!, isInternal, partition, leader: leaderId < 0 ? null : leaderId, replicas, inSync };
    }),
  );
  return partitions.sort(comparePartitions);
}

/** Whether the partition has a leader and an out-of-sync replica. */
export function isUnderReplicated({ leader, replicas, inSync }: ReplicatedPartition): boolean {
  return leader !== null && inSync.length < replicas.length;
}

/** Whether the partition has a leader, but rejects writes with acks=all. The minimum is capped at the replica count. */
export function isBelowMinInSync(partition: ReplicatedPartition, minInSync: Availability["minInSync"]): boolean {
  const { topic, replicas, inSync } = partition;
  return isUnderReplicated(partition) && inSync.length < Math.min(minInSync(topic), replicas.length);
}

/**
 * Returns a problem for each node that is down or behind, with the topics that it affects. Every offline or
 * under-replicated partition is part of at least one finding.
 */
export function availabilityFindings({ downNodes, partitions, minInSync }: Availability): HealthFinding[] {
  const down = new Map<number, ReplicatedPartition[]>(downNodes.map((node) => [node, []]));
  const behind = new Map<number, ReplicatedPartition[]>();
  const leaderless: ReplicatedPartition[] = [];
  for (const partition of partitions) {
    const { leader, replicas, inSync } = partition;
    if (leader !== null) {
      for (const node of replicas) {
        if (!inSync.includes(node)) (down.get(node) ?? behind.getOrInsert(node, [])).push(partition);
      }
    } else if (replicas.some((node) => down.has(node))) {
      for (const node of replicas) down.get(node)?.push(partition);
    } else leaderless.push(partition);
  }
  return [
    ...Array.from(down, ([node, affected]) => nodeDown(node, effectsOn(affected, minInSync))),
    ...(leaderless.length > 0 ? [noLeader(leaderless)] : []),
    ...Array.from(behind, ([node, affected]) => nodeBehind(node, effectsOn(affected, minInSync))),
  ];
}

/** Lists the first few names. */
export function firstNames(names: readonly string[]): string {
  return [...names.slice(0, NAMED_MAX), ...(names.length > NAMED_MAX ? ["…"] : [])].join(", ");
}

function nodeDown(node: number, effects: string): HealthFinding {
  return clientFinding("nodeDown", {
    message: `node ${node} is down${effects}`,
    advice:
      `start node ${node} on its data directory, or reconnect it; its log shows why it is down. If its disk is lost, ` +
      "see docs/operations/lost-disk.md, and if it will not return, docs/operations/remove-a-node.md",
  });
}

function nodeBehind(node: number, effects: string): HealthFinding {
  return clientFinding("nodeBehind", {
    message: `node ${node} has replicas that are not in sync${effects}`,
    advice:
      "wait while it catches up after a restart or copies the replicas of a move. If it makes no progress, resolve " +
      `the other findings about node ${node}, and check its disk, its network and its log`,
  });
}

function noLeader(partitions: readonly ReplicatedPartition[]): HealthFinding {
  const nodes = [...new Set(partitions.flatMap(({ replicas }) => replicas))].sort((a, b) => a - b);
  const where = `${nodes.length === 1 ? "node" : "nodes"} ${nodes.join(", ")}`;
  return clientFinding("noLeader", {
    message: `no replica on ${where} can lead: ${summarize(partitions, "offline")}`,
    advice: `the replicas have failed or lack records; resolve their other findings, or read the log of ${where}`,
  });
}

/** Counts each partition once, in its worst state. */
function effectsOn(partitions: readonly ReplicatedPartition[], minInSync: Availability["minInSync"]): string {
  const states = ["offline", "below min.insync.replicas", "under-replicated"] as const;
  const byState = Map.groupBy(partitions, (partition) => {
    if (partition.leader === null) return states[0];
    return isBelowMinInSync(partition, minInSync) ? states[1] : states[2];
  });
  const effects = states.filter((state) => byState.has(state)).map((state) => summarize(byState.get(state)!, state));
  return effects.length === 0 ? "" : `: ${effects.join(", ")}`;
}

function summarize(partitions: readonly ReplicatedPartition[], state: string): string {
  const internalLast = partitions.toSorted((a, b) => Number(a.isInternal) - Number(b.isInternal));
  const topics = [...new Set(internalLast.map(({ topic }) => topic))];
  return `${counted(partitions.length, "partition")} ${state} (${firstNames(topics)})`;
}
