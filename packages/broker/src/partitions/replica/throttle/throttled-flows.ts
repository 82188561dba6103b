/**
 * Derives from the metadata which replicas are throttled, and how the leaders divide a follower's rate. Every leader
 * computes the same division, so they need no messages, but none uses the remainder of a leader with a slow disk.
 */
import type { NodeId } from "@chronik/raft-core";
import type { PartitionKey } from "@chronik/wal";
import { NO_LIMIT, ownTopicConfig, THROTTLED_RATE_CONFIGS } from "../../../config/index.ts";
import { ALL_NODES, type MetadataImage, NO_LEADER, type TopicImage } from "../../../metadata/index.ts";

export type Side = "leader" | "follower";

/** One of a node's rates. All flows that it limits share the same object. */
export interface Limit {
  /** `rebalance` limits a follower during an automatic rebalance. */
  readonly kind: Side | "rebalance";
  readonly node: NodeId;
  readonly bytesPerS: number;
}

/** The replication of one partition to one out-of-sync follower. */
export interface Flow {
  readonly key: PartitionKey;
  readonly leader: NodeId;
  readonly follower: NodeId;
  /** Never empty. */
  readonly limits: readonly Limit[];
}

/** Returns the rates that are set, by side and node. */
export function configuredLimits({ nodes, nodeConfigs }: MetadataImage): Record<Side, Map<NodeId, Limit>> {
  const limitsOf = (side: Side) => {
    const name = `${side}.replication.throttled.rate` as const;
    const limits = new Map<NodeId, Limit>();
    for (const node of nodes.keys()) {
      const text = nodeConfigs.get(node)?.get(name) ?? nodeConfigs.get(ALL_NODES)?.get(name);
      const parsed = text === undefined ? undefined : THROTTLED_RATE_CONFIGS[name].parse(text);
      if (parsed?.ok && parsed.value < NO_LIMIT) limits.set(node, { kind: side, node, bytesPerS: parsed.value });
    }
    return limits;
  };
  return { leader: limitsOf("leader"), follower: limitsOf("follower") };
}

/** Returns each node's limit for the moves of an automatic rebalance, or none if there are no such moves. */
function rebalanceLimits({ nodes, pendingRebalance }: MetadataImage, bytesPerS: () => number): Map<NodeId, Limit> {
  const limited = pendingRebalance?.hasStarted ? [...nodes.keys()] : [];
  return new Map(limited.map((node) => [node, { kind: "rebalance", node, bytesPerS: bytesPerS() }]));
}

/** Lists the throttled flows of the whole cluster, or returns null if no rate is set. */
export function throttledFlows(image: MetadataImage, rebalanceBytesPerS: () => number): Flow[] | null {
  const rates = configuredLimits(image);
  const rebalance = rebalanceLimits(image, rebalanceBytesPerS);
  if (rates.leader.size + rates.follower.size + rebalance.size === 0) return null;
  const flows: Flow[] = [];
  for (const topic of image.topics.values()) {
    const lagging = topic.partitions.filter(({ isr, replicas }) => isr.length < replicas.length);
    if (lagging.length === 0) continue;
    const isListed = { leader: listedReplicas(topic, "leader"), follower: listedReplicas(topic, "follower") };
    for (const { partition, leader, replicas, isr, reassignment } of lagging) {
      if (leader === NO_LEADER) continue;
      const limitOf = (side: Side, node: NodeId) =>
        isListed[side](partition, node) ? rates[side].get(node) : undefined;
      for (const follower of replicas) {
        if (isr.includes(follower)) continue;
        const isMove = reassignment?.adding.includes(follower) && reassignment.removing.length > 0;
        const limits = [
          limitOf("leader", leader),
          limitOf("follower", follower),
          isMove ? rebalance.get(follower) : undefined,
        ].filter((one) => one !== undefined);
        if (limits.length === 0) continue;
        flows.push({ key: { topicId: topic.topicId, partition }, leader, follower, limits });
      }
    }
  }
  return flows;
}

function listedReplicas({ configs }: TopicImage, side: Side): (partition: number, node: NodeId) => boolean {
  const listed = new Set(ownTopicConfig(`${side}.replication.throttled.replicas`, configs));
  return (partition, node) => listed.has("*") || listed.has(`${partition}:${node}`);
}

/**
 * Returns the part of each limit that `leader` may use, in bytes per second. Every leader computes the same division,
 * and the parts add up to the limit, so a follower's rate holds without any message between the nodes.
 */
export function sharesOf(flows: readonly Flow[], leader: NodeId): Map<Limit, number> {
  const totals = new Map<Limit, { all: number; own: number }>();
  for (const [flow, rate] of fairRates(flows)) {
    for (const limit of flow.limits) {
      const { all = 0, own = 0 } = totals.get(limit) ?? {};
      totals.set(limit, { all: all + rate, own: own + (flow.leader === leader ? rate : 0) });
    }
  }
  return new Map([...totals].map(([limit, { all, own }]) => [limit, all === 0 ? 0 : (limit.bytesPerS * own) / all]));
}

/** Max-min fairness: the tightest limit is divided equally among its flows, and the others divide what is left. */
function fairRates(flows: readonly Flow[]): Map<Flow, number> {
  const open = new Map<Limit, { left: number; readonly flows: Set<Flow> }>();
  for (const flow of flows) {
    for (const limit of flow.limits) {
      open.getOrInsertComputed(limit, () => ({ left: limit.bytesPerS, flows: new Set() })).flows.add(flow);
    }
  }
  const rates = new Map<Flow, number>();
  while (rates.size < flows.length) {
    const tightest = [...open.values()]
      .filter((one) => one.flows.size > 0)
      .reduce((least, one) => (one.left / one.flows.size < least.left / least.flows.size ? one : least));
    const rate = tightest.left / tightest.flows.size;
    for (const flow of tightest.flows) {
      rates.set(flow, rate);
      for (const limit of flow.limits) {
        const shared = open.get(limit)!;
        shared.left = Math.max(0, shared.left - rate);
        shared.flows.delete(flow);
      }
    }
  }
  return rates;
}
