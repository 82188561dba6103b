/**
 * Places additional replicas for existing partitions.
 *
 * It prefers the machines with the fewest replicas of the partition, then the racks with the fewest, then the node that
 * was given the fewest so far. Like `rack-placement.ts`, the algorithm must never change: it defines the meaning of
 * commands in the log.
 */
import type { NodeId } from "@chronik/raft-core";
import type { MetadataImage } from "../image.ts";
import { machineOf } from "./machines.ts";
import type { RackedNode } from "./rack-placement.ts";

/** Appends replicas until there are `count`, or until the candidates run out. */
export type AddReplicas = (replicas: readonly NodeId[], count: number) => readonly NodeId[];

export interface FurtherReplicasOptions {
  readonly candidates: readonly RackedNode[];
  /** Breaks ties. */
  readonly placementSeed: number;
  /** Never place two replicas of a partition on one machine, even if that leaves it with fewer. */
  readonly apart?: true;
}

export function furtherReplicas(
  nodes: MetadataImage["nodes"],
  { candidates, placementSeed, apart }: FurtherReplicasOptions,
): AddReplicas {
  const sorted = [...candidates].sort((left, right) => left.nodeId - right.nodeId);
  const inTurn = [...sorted.splice(placementSeed % Math.max(1, sorted.length)), ...sorted];
  const given = new Map<NodeId, number>();
  return (replicas, count) => {
    const grown = [...replicas];
    const inSameRack = ({ rack }: RackedNode) => grown.filter((nodeId) => nodes.get(nodeId)?.rack === rack).length;
    const onSameMachine = (node: RackedNode) => {
      return grown.filter((nodeId) => machineOf(nodes.get(nodeId) ?? { nodeId }) === machineOf(node)).length;
    };
    while (grown.length < count) {
      const free = inTurn.filter((node) => !grown.includes(node.nodeId) && !(apart && onSameMachine(node) > 0));
      const alone = fewest(fewest(free, onSameMachine), inSameRack);
      const [next] = fewest(alone, ({ nodeId }) => given.get(nodeId) ?? 0);
      if (next === undefined) break;
      grown.push(next.nodeId);
      given.set(next.nodeId, (given.get(next.nodeId) ?? 0) + 1);
    }
    return grown;
  };
}

function fewest(nodes: readonly RackedNode[], countOf: (node: RackedNode) => number): readonly RackedNode[] {
  const counts = nodes.map(countOf);
  const least = Math.min(...counts);
  return nodes.filter((_, index) => counts[index] === least);
}
