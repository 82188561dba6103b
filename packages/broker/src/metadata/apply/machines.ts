import type { NodeId } from "@chronik/raft-core";

/** The location of a node, for replica placement. */
export interface MachineNode {
  readonly nodeId: NodeId;
  /** See `NodeRegistration.machine`. */
  readonly machine?: NodeId;
}

/** The machine that a node runs on, by the id of its first node. */
export function machineOf({ nodeId, machine }: MachineNode): NodeId {
  return machine ?? nodeId;
}

/** Counts the distinct machines of these nodes. */
export function countMachines(nodes: Iterable<MachineNode>): number {
  return new Set(Array.from(nodes, machineOf)).size;
}
