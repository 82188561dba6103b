/**
 * Adds replicas to partitions that were created when the cluster had too few nodes for their replication factor. Runs
 * only on the Raft leader and only proposes: a manual reassignment that is applied first wins.
 *
 * Invariants:
 * - At most one proposal is in flight.
 * - It never removes a replica and skips partitions that are being reassigned.
 * - New replicas go to live nodes with free space; any other node would block the reassignment.
 * - New replicas go to machines without one: a second replica on a machine adds cost but no durability.
 * - Preferred leaders are spread over all nodes; otherwise the cluster's first node would lead everything.
 */

import type { NodeId } from "@chronik/raft-core";
import { sleep, type Task } from "@chronik/wal/internal";
import { AWAIT_REPLICAS } from "../../config/index.ts";
import type { Metadata, MetadataImage, Reassignment } from "../../metadata/index.ts";
import {
  ALL_NODES,
  canWrite,
  furtherReplicas,
  hasAwaitedReplicas,
  isCordoned,
  OFFSETS_TOPIC,
  propose,
} from "../../metadata/index.ts";
import type { Logger, Random } from "../../ports.ts";

const CHECK_INTERVAL_MS = 1000;
const PROPOSAL_TIMEOUT_MS = 10_000;
/** Bounded because a command is applied in a single event loop turn. */
const PARTITIONS_MAX = 1000;

export interface ReplicaGrowthOptions {
  readonly metadata: Metadata;
  readonly random: Pick<Random, "below">;
  readonly logger: Logger;
  /** Used for a `__consumer_offsets` topic that was created before the metadata recorded desired replica counts. */
  readonly offsetsTopicReplicationFactor: number;
}

export function* growReplicas(options: ReplicaGrowthOptions): Task {
  // The topics and nodes at the last check that found no work. There is none until they change.
  let settled: Pick<MetadataImage, "topics" | "nodes" | "nodeConfigs"> | undefined;
  for (;;) {
    yield* sleep(CHECK_INTERVAL_MS);
    const { image } = options.metadata;
    if (hasAwaitedReplicas(image)) {
      yield* endWait(options);
      continue;
    }
    const { nodes, nodeConfigs, topics } = image;
    if (settled?.topics === topics && settled.nodes === nodes && settled.nodeConfigs === nodeConfigs) continue;
    const reassignments = planAdditions(image, options);
    if (reassignments.length === 0) settled = { topics, nodes, nodeConfigs };
    else yield* reassign(reassignments, options);
  }
}

/** If the setting stayed, raising the replication factor of a topic later would block its producers. */
function* endWait({ metadata, logger }: ReplicaGrowthOptions): Task {
  const changes = [{ name: AWAIT_REPLICAS, operation: "delete", value: "" }] as const;
  const command = { kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes } as const;
  yield* propose(metadata, command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message }) => {
    if (error !== 0) logger.warn(`deleting ${AWAIT_REPLICAS} failed; retrying`, { error, reason: message });
  });
}

function* reassign(reassignments: readonly Reassignment[], { metadata, logger }: ReplicaGrowthOptions): Task {
  const partitions = reassignments.length;
  const command = { kind: "alterReassignments", reassignments, keepsReplicationFactor: false, grows: true } as const;
  yield* propose(metadata, command, { timeoutMs: PROPOSAL_TIMEOUT_MS }, ({ error, message, refused = [] }) => {
    if (error !== 0) return logger.warn("adding replicas failed; retrying", { partitions, error, reason: message });
    logger.info("adding replicas to partitions that had fewer than their replication factor", {
      partitions,
      refused: refused.length,
    });
  });
}

function planAdditions(image: MetadataImage, options: ReplicaGrowthOptions): Reassignment[] {
  const { nodes, topics } = image;
  const candidates = [...nodes.values()].filter(
    (node) => !node.fenced && canWrite(node) && !isCordoned(image, node.nodeId),
  );
  const placementSeed = options.random.below(2 ** 31);
  const addReplicas = furtherReplicas(nodes, { candidates, placementSeed, apart: true });
  const leadingFirst = spreadLeaders();
  const found: Reassignment[] = [];
  for (const topic of topics.values()) {
    const wantedByDefault = topic.name === OFFSETS_TOPIC ? options.offsetsTopicReplicationFactor : 0;
    for (const partition of topic.partitions) {
      const wanted = partition.replicasWanted ?? wantedByDefault;
      if (partition.replicas.length >= wanted || partition.reassignment !== undefined) continue;
      const replicas = addReplicas(partition.replicas, wanted);
      if (replicas.length === partition.replicas.length) continue;
      found.push({ topicId: topic.topicId, partition: partition.partition, target: leadingFirst(replicas) });
      if (found.length === PARTITIONS_MAX) return found;
    }
  }
  return found;
}

/** Returns a function that moves the replica least often chosen as preferred leader to the front. */
function spreadLeaders(): (replicas: readonly NodeId[]) => readonly NodeId[] {
  const led = new Map<NodeId, number>();
  const ledBy = (nodeId: NodeId) => led.get(nodeId) ?? 0;
  return (replicas) => {
    const leader = replicas.reduce((least, nodeId) => (ledBy(nodeId) < ledBy(least) ? nodeId : least));
    led.set(leader, ledBy(leader) + 1);
    return [leader, ...replicas.filter((nodeId) => nodeId !== leader)];
  };
}
