import type { NodeId } from "@chronik/raft-core";
import { EXPECTED_SIZE, EXPECTED_SIZE_CONFIG } from "../config/index.ts";
import { type MachineNode, machineOf } from "./apply/machines.ts";
import { ALL_NODES, type MetadataImage } from "./image.ts";

/** The smallest quorum that tolerates a failure. */
export const SAFE_VOTER_COUNT = 3;

/** Returns the number of machines that the cluster is meant to have. */
export function expectedSize({ nodeConfigs }: Pick<MetadataImage, "nodeConfigs">): number {
  const parsed = EXPECTED_SIZE_CONFIG.parse(nodeConfigs.get(ALL_NODES)?.get(EXPECTED_SIZE) ?? "1");
  return parsed.ok ? parsed.value : 1;
}

/**
 * Returns the candidates whose promotion makes the quorum tolerate a failure, at most one per machine. Returns none if
 * it already does or if there are too few, because two voters fail more often than one.
 */
export function missingVoters(voters: readonly MachineNode[], candidates: Iterable<MachineNode>): NodeId[] {
  const machines = new Set(voters.map(machineOf));
  const missing: NodeId[] = [];
  for (const candidate of candidates) {
    if (machines.size >= SAFE_VOTER_COUNT || machines.has(machineOf(candidate))) continue;
    machines.add(machineOf(candidate));
    missing.push(candidate.nodeId);
  }
  return machines.size < SAFE_VOTER_COUNT ? [] : missing;
}
