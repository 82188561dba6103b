/**
 * The final phase of a plan in which initial voters start on empty disks, as if their volumes were not mounted. None of
 * them may serve clients from a second cluster, and the first cluster must serve again once the disks are back. Its
 * records are checked before this phase only.
 */

import type { SimMachine } from "@chronik/simulator/internal";
import { demand } from "../invariants/index.ts";
import type { ClusterView } from "./cluster-view.ts";
import type { EmptyDisks } from "./plan.ts";
import type { SimWorld } from "./sim-world.ts";

interface EmptyDisksContext {
  readonly world: SimWorld;
  readonly view: ClusterView;
  /** The nodes from 1 to this id are the initial voters. */
  readonly voterCount: number;
  /** Advances time until `missing` returns null, and reports a violation of `rule` if it never does. */
  readonly until: (rule: string, missing: () => string | null) => void;
}

/** Longer than a node waits for missing voters with the policy `majority`, or for nodes that joined later. */
const EMPTY_MS = 9000;

/** @throws {Violation} if a second cluster serves clients, or if the first does not become healthy again */
export function startOnEmptyDisks(kind: EmptyDisks, context: EmptyDisksContext): void {
  const { world, view, voterCount, until } = context;
  const { cluster, queue } = world;
  const untilHealthy = () => until("the cluster does not become healthy again", () => view.whyUnhealthy());
  // An empty node that rejoins, and then returns to its old disk, loses what it has acknowledged in between.
  world.stopObservingNodes();
  // As in the server. The rest of the run omits the wait, so that its early faults hit a cluster that is forming.
  world.nodeOptions.mayHaveUnlistedPeers = true;
  const isGrown = kind === "initialVoters" || voterCount < 3;
  while (isGrown && cluster.ids.filter((id) => id > voterCount).length < 2) cluster.add().start();
  untilHealthy();
  const { clusterInstanceId } = view.image!;
  const voters = cluster.machines.filter(({ id }) => id <= voterCount);
  const emptied = isGrown ? voters : voters.slice(0, -1);
  // Either only the nodes that joined later can report the cluster, or no node can.
  const stopped = isGrown ? emptied : cluster.machines;
  for (const machine of stopped) machine.killAndHold();
  const disks = emptied.map((machine) => machine.takeSnapshot());
  for (const machine of emptied) machine.wipe();
  for (const machine of emptied) machine.releaseAndStart();

  const serves = ({ id }: SimMachine) => cluster.readyNodes.includes(id);
  const isApart = (machine: SimMachine) =>
    serves(machine) && cluster.inspect(machine.id)!.log.metadata.image.clusterInstanceId !== clusterInstanceId;
  const hasSplit = queue.runUntil(() => emptied.some(isApart), EMPTY_MS);
  demand(!hasSplit, "a second cluster serves clients", () => `from node ${emptied.find(isApart)!.id}`);

  // If the other nodes have a majority, they readmit the empty ones.
  if (!isGrown || 2 * emptied.length >= cluster.ids.length) {
    for (const [index, machine] of emptied.entries()) machine.rollBackTo(disks[index]!);
  }
  for (const machine of stopped) machine.releaseAndStart();
  until("the cluster does not start", () => (view.allServing ? null : view.whyUnhealthy()));
  demand(!emptied.some(isApart), "a second cluster serves clients", () => `from node ${emptied.find(isApart)!.id}`);
}
