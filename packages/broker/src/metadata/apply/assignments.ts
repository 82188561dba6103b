import { errorCodes } from "@chronik/kafka-protocol";
import type { NodeId } from "@chronik/raft-core";
import { isCordoned } from "../cordoned-nodes.ts";
import type { MetadataImage, NodeRegistration, PartitionImage } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { electLeader } from "./election.ts";
import { furtherReplicas } from "./further-replicas.ts";
import { countMachines } from "./machines.ts";
import { placeReplicas } from "./placement.ts";
import { placeOverRacks } from "./rack-placement.ts";
import { preferWritable } from "./unwritable-disks.ts";

/** Maximum partitions per topic, so that one command cannot stall the nodes that apply it. */
export const PARTITION_COUNT_MAX = 10_000;

export interface Rejection {
  readonly error: number;
  readonly message: string;
}

/** The replicas of each new partition, or the reason for rejecting the placement. */
export type Placement = { readonly assignments: readonly (readonly NodeId[])[] } | Rejection;

/**
 * Spreads the replicas of new partitions over live nodes that are neither full nor cordoned. If there are too few of
 * those, or they are on too few machines, the remaining replicas go to the other nodes, which catch up later.
 */
export function placeOnNodes(
  image: MetadataImage,
  wanted: {
    readonly partitionCount: number;
    readonly replicationFactor: number;
    readonly placementSeed: number;
    readonly overRacks?: true;
  },
): Placement {
  const { replicationFactor, placementSeed } = wanted;
  const nodes = [...image.nodes.values()];
  const live = nodes.filter((node) => !node.fenced);
  const rejection = validateFactor(image, { replicationFactor, liveCount: live.length });
  if (rejection !== null) return { error: errorCodes.INVALID_REPLICATION_FACTOR, message: rejection };
  if (!Number.isSafeInteger(placementSeed) || placementSeed < 0) {
    return { error: errorCodes.INVALID_REQUEST, message: "the placement seed is not a non-negative integer" };
  }
  const liveIds = live.map(({ nodeId }) => nodeId);
  const uncordonedIds = liveIds.filter((nodeId) => !isCordoned(image, nodeId));
  const availableIds = preferWritable(uncordonedIds.length > 0 ? uncordonedIds : liveIds, image.nodes);
  const available = live.filter(({ nodeId }) => availableIds.includes(nodeId));
  const onAvailable = { ...wanted, replicationFactor: replicasOn(available, nodes, replicationFactor) };
  const sharesMachines = available.some(({ machine }) => machine !== undefined);
  const isSpread = wanted.overRacks || sharesMachines;
  const assignments = isSpread ? placeOverRacks(available, onAvailable) : placeReplicas(availableIds, onAvailable);
  if (replicationFactor <= onAvailable.replicationFactor) return { assignments };
  if (replicationFactor > live.length) {
    SIMULATION: globalThis.chronikSometimes?.("a new partition has a replica on a node that is down");
  }
  const candidates = nodes.filter(({ nodeId }) => !availableIds.includes(nodeId));
  const addReplicas = furtherReplicas(image.nodes, { candidates, placementSeed });
  return { assignments: assignments.map((replicas) => addReplicas(replicas, replicationFactor)) };
}

/** Number of replicas to place on available nodes, such that no machine gets two while other machines exist. */
function replicasOn(
  available: readonly NodeRegistration[],
  nodes: readonly NodeRegistration[],
  replicationFactor: number,
): number {
  const machines = countMachines(available);
  const otherMachines = countMachines(nodes) - machines;
  const apart = Math.min(replicationFactor, machines);
  return Math.min(available.length, Math.max(apart, replicationFactor - otherMachines));
}

function validateFactor(
  { nodes, featureLevel }: MetadataImage,
  { replicationFactor, liveCount }: { readonly replicationFactor: number; readonly liveCount: number },
): string | null {
  if (!Number.isSafeInteger(replicationFactor) || replicationFactor <= 0) {
    return `the replication factor must be a positive number, not ${replicationFactor}`;
  }
  if (liveCount === 0) return "all nodes are down";
  if (replicationFactor <= (followsOldRule({ featureLevel }, "needsLiveNodes") ? liveCount : nodes.size)) return null;
  const known = `${nodes.size} registered, ${liveCount} of them up`;
  return (
    `replication factor ${replicationFactor} exceeds the number of nodes, ${known}; start more nodes, ` +
    "or ask for fewer replicas"
  );
}

/**
 * Validates manual assignments from `firstPartition` on: each needs `replicationFactor` replicas, at least one live.
 */
export function checkAssignments(
  image: MetadataImage,
  assignments: readonly (readonly NodeId[])[],
  expected: { readonly firstPartition: number; readonly replicationFactor: number },
): Placement {
  for (const [index, replicas] of assignments.entries()) {
    const invalid = validateAssignment(image, replicas, expected.replicationFactor);
    if (invalid === null) continue;
    const message = `partition ${expected.firstPartition + index}: ${invalid}`;
    return { error: errorCodes.INVALID_REPLICA_ASSIGNMENT, message };
  }
  return { assignments };
}

function validateAssignment(image: MetadataImage, replicas: readonly NodeId[], factor: number): string | null {
  const invalid = validateReplicas(image, replicas);
  if (invalid !== null) return invalid;
  if (replicas.length !== factor) return `${replicas.length} replicas, but partition 0 has ${factor}`;
  return liveReplicas(image, replicas).length === 0 ? "no live node among the replicas" : null;
}

/** Returns why the replica list is invalid, regardless of liveness, or null. */
export function validateReplicas(image: MetadataImage, replicas: readonly NodeId[]): string | null {
  if (replicas.length === 0) return "no replicas";
  if (new Set(replicas).size !== replicas.length) return "a node is listed twice";
  const unknown = replicas.find((nodeId) => !image.nodes.has(nodeId));
  return unknown === undefined ? null : `node ${unknown} is not registered`;
}

/** A new partition is empty, so all live replicas with free space are in sync. The first one leads. */
export function newPartition(
  image: MetadataImage,
  { partition, replicas, replicasWanted }: Pick<PartitionImage, "partition" | "replicas" | "replicasWanted">,
): PartitionImage {
  const isr = preferWritable(liveReplicas(image, replicas), image.nodes);
  const leader = electLeader({ isr }, image.nodes);
  const created = { partition, replicas, isr, leader, leaderEpoch: 0, partitionEpoch: 0 };
  return replicasWanted === undefined ? created : { ...created, replicasWanted };
}

function liveReplicas(image: MetadataImage, replicas: readonly NodeId[]): readonly NodeId[] {
  return replicas.filter((nodeId) => image.nodes.get(nodeId)?.fenced === false);
}
