/**
 * The final phase of a plan that rolls the metadata back. Committed history is discarded on purpose, so the invariants
 * of the nodes' state no longer apply. What remains is that values which clients have seen are not issued again.
 */

import type { SimMachine } from "@chronik/simulator/internal";
import { ClusterClient } from "../client/cluster-client.ts";
import { ProducerIdentities } from "../client/producer-identity.ts";
import { demand } from "../invariants/index.ts";
import type { ClusterView } from "./cluster-view.ts";
import { recoverFrom } from "./operator.ts";
import type { Rollback } from "./plan.ts";
import type { SimWorld } from "./sim-world.ts";
import type { Workload } from "./workload.ts";

interface RollbackContext {
  readonly world: SimWorld;
  readonly view: ClusterView;
  readonly workload: Workload;
  /** Advances time until `missing` returns null, and reports a violation of `rule` if it never does. */
  readonly until: (rule: string, missing: () => string | null) => void;
}

/** Enough producers to reach every node, since each node has its own block of ids. */
const PRODUCER_COUNT = 10;

/** @throws {Violation} if a producer id or an epoch is reused, or if the cluster does not become healthy again */
export function rollBack(kind: Rollback, context: RollbackContext): void {
  context.world.stopObservingNodes();
  if (kind === "restoreAll") restoreAll(context);
  else recoverStale(context);
}

function restoreAll(context: RollbackContext): void {
  const { machines } = context.world.cluster;
  stop(machines, context);
  const backups = machines.map((machine) => machine.takeSnapshot());
  start(machines, context);
  initProducers("before", context);
  for (const [index, machine] of machines.entries()) machine.rollBackTo(backups[index]!);
  start(machines, context);
  initProducers("after", context);
}

/** Requires at least three nodes, and a replica of every partition on the last one. */
function recoverStale(context: RollbackContext): void {
  const { cluster, streams } = context.world;
  const survivor = cluster.machines.at(-1)!;
  const lost = cluster.machines.slice(0, -1);
  survivor.killAndHold();
  // Restarts use up leader epochs, broker epochs and blocks of producer ids that the survivor never learns about.
  for (let round = 0; round < 3; round++) {
    stop(lost, context);
    start(lost, context);
  }
  initProducers("before", context);
  const before = epochsOf(context);
  for (const machine of lost) {
    machine.hold();
    machine.wipe();
  }
  survivor.release();
  recoverFrom([survivor], streams.stream("operator"));
  start(cluster.machines, context);
  initProducers("after", context);
  context.until("the cluster does not become healthy again", () => context.view.whyUnhealthy());
  for (const [name, epoch] of epochsOf(context)) {
    const earlier = before.get(name) ?? -1;
    demand(epoch > earlier, "an epoch is reused after a recovery", () => `${name}: ${earlier}, then ${epoch}`);
  }
}

function epochsOf({ view }: RollbackContext): Map<string, number> {
  const { nodes, topics } = view.image!;
  const epochs = new Map<string, number>();
  for (const { nodeId, nodeEpoch } of nodes.values()) epochs.set(`broker epoch of node ${nodeId}`, nodeEpoch);
  for (const { name, partitions } of topics.values()) {
    for (const { partition, leaderEpoch, partitionEpoch } of partitions) {
      epochs.set(`leader epoch of ${name}-${partition}`, leaderEpoch);
      epochs.set(`partition epoch of ${name}-${partition}`, partitionEpoch);
    }
  }
  return epochs;
}

/** Requests producer ids without producing, so that no partition log contains them. */
function initProducers(name: string, { workload, until }: RollbackContext): void {
  const producers = Array.from({ length: PRODUCER_COUNT }, (_, index) => {
    const cluster = new ClusterClient(workload.clientOptions(`${name} rollback ${index}`));
    return new ProducerIdentities({ cluster, bump: "local", onIdentity: () => {} });
  });
  until("a producer gets no id", () => {
    const waiting = producers.filter((producer) => producer.current() === null).length;
    return waiting === 0 ? null : `${waiting} producers are waiting`;
  });
}

function stop(machines: readonly SimMachine[], { until }: RollbackContext): void {
  for (const machine of machines) {
    machine.hold();
    machine.terminate();
  }
  until("a node does not shut down", () => (machines.some(({ isUp }) => isUp) ? "it is still running" : null));
}

function start(machines: readonly SimMachine[], { world, until }: RollbackContext): void {
  for (const machine of machines) machine.releaseAndStart();
  until("the cluster does not start", () => {
    const starting = machines.find(({ id }) => !world.cluster.readyNodes.includes(id));
    return starting === undefined ? null : `node ${starting.id} is not ready`;
  });
}
