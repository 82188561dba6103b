/**
 * Adds replicas to partitions that were created when the cluster had too few nodes for their replication factor. Runs
 * only on the Raft leader and only proposes: a manual reassignment that is applied first wins.
 *
 * Invariants:
 * - It acts only between `start` and `stop`, with at most one proposal in flight.
 * - It never removes a replica and skips partitions that are being reassigned.
 * - New replicas go to live nodes with free space; any other node would block the reassignment.
 * - New replicas go to machines without one: a second replica on a machine adds cost but no durability.
 * - Preferred leaders are spread over all nodes; otherwise the cluster's first node would lead everything.
 */

import type { NodeId } from "@chronik/raft-core";
import type { TimerHandle } from "@chronik/wal";
import { AWAIT_REPLICAS } from "../../config/index.ts";
import type { Metadata, MetadataImage, PartitionImage, Reassignment, TopicImage } from "../../metadata/index.ts";
import {
  ALL_NODES,
  canWrite,
  furtherReplicas,
  hasAwaitedReplicas,
  isCordoned,
  LEVELS,
  OFFSETS_TOPIC,
} from "../../metadata/index.ts";
import type { Logger, Random, Timers } from "../../ports.ts";

const CHECK_INTERVAL_MS = 1000;
const PROPOSAL_TIMEOUT_MS = 10_000;
/** Bounded because a command is applied in a single event loop turn. */
const PARTITIONS_MAX = 1000;

export interface ReplicaGrowthOptions {
  readonly metadata: Metadata;
  readonly timers: Timers;
  readonly random: Pick<Random, "below">;
  readonly logger: Logger;
  /** Used for a `__consumer_offsets` topic that was created before the metadata recorded desired replica counts. */
  readonly offsetsTopicReplicationFactor: number;
}

export class ReplicaGrowth {
  readonly #options: ReplicaGrowthOptions;
  #timer: TimerHandle | null = null;
  /** The topics and nodes at the last check that found no work. There is none until they change. */
  #settled: Pick<MetadataImage, "topics" | "nodes" | "nodeConfigs"> | null = null;

  constructor(options: ReplicaGrowthOptions) {
    this.#options = options;
  }

  /** Called once this node leads the Raft group and has applied all earlier entries. */
  start(): void {
    this.stop();
    this.#schedule();
  }

  /** Called when this node loses Raft leadership. */
  stop(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#settled = null;
  }

  #schedule(): void {
    const timer = this.#options.timers.set(CHECK_INTERVAL_MS, () => this.#check(timer));
    this.#timer = timer;
  }

  #check(timer: TimerHandle): void {
    const { metadata, logger } = this.#options;
    const { image } = metadata;
    if (hasAwaitedReplicas(image)) return this.#endWait(timer);
    const reassignments = this.#additions(image);
    if (reassignments.length === 0) return this.#schedule();
    const partitions = reassignments.length;
    metadata.propose(
      { kind: "alterReassignments", reassignments, keepsReplicationFactor: false, grows: true },
      { timeoutMs: PROPOSAL_TIMEOUT_MS },
      ({ error, message, refused = [] }) => {
        if (error === 0)
          logger.info("adding replicas to partitions that had fewer than their replication factor", {
            partitions,
            refused: refused.length,
          });
        else logger.warn("adding replicas failed; retrying", { partitions, error, reason: message });
        if (this.#timer === timer) this.#schedule();
      },
    );
  }

  /** If the setting stayed, raising the replication factor of a topic later would block its producers. */
  #endWait(timer: TimerHandle): void {
    const { metadata, logger } = this.#options;
    const changes = [{ name: AWAIT_REPLICAS, operation: "delete", value: "" }] as const;
    metadata.propose(
      { kind: "alterNodeConfigs", nodeId: ALL_NODES, replace: false, changes },
      { timeoutMs: PROPOSAL_TIMEOUT_MS },
      ({ error, message }) => {
        if (error !== 0) logger.warn(`deleting ${AWAIT_REPLICAS} failed; retrying`, { error, reason: message });
        if (this.#timer === timer) this.#schedule();
      },
    );
  }

  #additions(image: MetadataImage): Reassignment[] {
    const { nodes, nodeConfigs, topics, featureLevel } = image;
    if (featureLevel < LEVELS.accidents) return [];
    const settled = this.#settled;
    if (settled?.topics === topics && settled.nodes === nodes && settled.nodeConfigs === nodeConfigs) return [];
    const candidates = [...nodes.values()].filter(
      (node) => !node.fenced && canWrite(node) && !isCordoned(image, node.nodeId),
    );
    const placementSeed = this.#options.random.below(2 ** 31);
    const addReplicas = furtherReplicas(nodes, { candidates, placementSeed, apart: true });
    const leadingFirst = spreadLeaders();
    const found: Reassignment[] = [];
    for (const topic of topics.values()) {
      for (const partition of topic.partitions) {
        const wanted = this.#wanted(topic, partition);
        if (partition.replicas.length >= wanted || partition.reassignment !== undefined) continue;
        const replicas = addReplicas(partition.replicas, wanted);
        if (replicas.length === partition.replicas.length) continue;
        found.push({ topicId: topic.topicId, partition: partition.partition, target: leadingFirst(replicas) });
        if (found.length === PARTITIONS_MAX) return found;
      }
    }
    if (found.length === 0) this.#settled = { topics, nodes, nodeConfigs };
    return found;
  }

  #wanted({ name }: TopicImage, { replicasWanted }: PartitionImage): number {
    return replicasWanted ?? (name === OFFSETS_TOPIC ? this.#options.offsetsTopicReplicationFactor : 0);
  }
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
