/** Applies a plan's replication throttles and automatic rebalancing to the cluster. */

import type { BrokerOptions } from "@chronik/broker";
import { assemblyOf } from "@chronik/broker/internal";
import type { EventQueue, SimCluster } from "@chronik/simulator/internal";
import type { Knobs } from "./plan.ts";

const ALL_NODES = -1;
const RETRY_MS = 250;
/** Well above the produce rate of any plan, so that every follower must catch up although it is throttled. */
const HEALING_BYTES_PER_S = 4 * 1024 * 1024;

export const THROTTLED_TOPIC_CONFIGS = {
  "leader.replication.throttled.replicas": "*",
  "follower.replication.throttled.replicas": "*",
};

export function autoRebalanceConfigs({ autoRebalanceMovesMax }: Knobs): BrokerOptions["nodeConfigs"] {
  if (autoRebalanceMovesMax === undefined) return new Map();
  return new Map([
    ["auto.replica.rebalance.enable", { value: "true", source: "static" }],
    ["auto.replica.rebalance.max.moves", { value: `${autoRebalanceMovesMax}`, source: "static" }],
    ["auto.replica.rebalance.rate", { value: `${HEALING_BYTES_PER_S}`, source: "static" }],
  ]);
}

/** Sets the cluster-wide rates, and raises them at `endMs`. A node that has other rates proposes the change. */
export function throttleUntil(
  world: { readonly cluster: SimCluster; readonly queue: EventQueue },
  throttle: NonNullable<Knobs["throttle"]>,
  endMs: number,
): void {
  const { cluster, queue } = world;
  const changes = (["leader", "follower"] as const).map((side) => ({
    name: `${side}.replication.throttled.rate`,
    operation: "set" as const,
    value: `${queue.nowMs < endMs ? throttle[`${side}BytesPerS`] : HEALING_BYTES_PER_S}`,
  }));
  const outdated = cluster.readyNodes.find((id) => {
    const { image, pendingProposalCount } = cluster.inspect(id)!.log.metadata;
    const configs = image.nodeConfigs.get(ALL_NODES);
    return pendingProposalCount === 0 && changes.some(({ name, value }) => configs?.get(name) !== value);
  });
  if (outdated !== undefined) {
    const command = { kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes } as const;
    cluster.simNode(outdated)!.post((broker) => {
      assemblyOf(broker)!.log.metadata.propose(command, { timeoutMs: 2000 }, () => {});
    });
  }
  queue.after(RETRY_MS, () => throttleUntil(world, throttle, endMs));
}
