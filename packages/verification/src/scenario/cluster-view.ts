import type { MetadataImage, PartitionImage } from "@chronik/broker/testing";
import { stableOffsetOf } from "../invariants/stable-offset.ts";
import type { Target } from "./fault-plan.ts";
import { TOPIC } from "./plan.ts";
import type { SimWorld } from "./sim-world.ts";

export { TOPIC };
/** Returns the id of the n-th group. */
export const groupName = (index: number) => `group${index}`;
export const OFFSETS_TOPIC = "__consumer_offsets";

/** Queries the state of the whole cluster by inspecting its nodes. */
export class ClusterView {
  readonly #world: SimWorld;
  /** After a quorum recovery, the nodes that still had their disks. */
  #survivors: readonly number[] | null = null;

  constructor(world: SimWorld) {
    this.#world = world;
  }

  /** Resolves a target to a node, or null if none matches. */
  find(target: Target): number | null {
    const { cluster, invariants } = this.#world;
    if (typeof target === "number") return cluster.ids.includes(target) ? target : null;
    switch (target) {
      case "raftLeader":
        return this.#raftLeader();
      case "recovering": {
        const starting = cluster.liveNodes.filter((node) => !cluster.readyNodes.includes(node));
        return starting.at(-1) ?? null;
      }
      case "newLeader":
        return invariants.replicas.newestLeader;
      case "coordinator": {
        const partitions = this.partitionsOf(OFFSETS_TOPIC);
        return leaderOf(partitions[partitionOfGroup(groupName(0), partitions.length)]);
      }
      default: {
        const partition = this.partitionsOf(TOPIC)[Number(target.replace(/^\D+Of/, ""))];
        if (target.startsWith("leaderOf")) return leaderOf(partition);
        return partition?.replicas.find((replica) => replica !== partition.leader) ?? null;
      }
    }
  }

  /** Returns the distinct nodes that match these targets. */
  findAll(targets: readonly Target[]): number[] {
    return [...new Set(targets.flatMap((target) => this.find(target) ?? []))];
  }

  /** Returns a topic's partitions according to {@link image}, or none if the topic is unknown. */
  partitionsOf(topic: string): readonly PartitionImage[] {
    const { image } = this;
    return image?.topics.get(image.topicIdByName.get(topic) ?? "")?.partitions ?? [];
  }

  /** Every node runs and serves clients. */
  get allServing(): boolean {
    const { cluster } = this.#world;
    return cluster.readyNodes.length === cluster.machines.length && cluster.machines.every(({ isPaused }) => !isPaused);
  }

  /**
   * Records a quorum recovery from these nodes. A topic that was being created may have replicas only on the lost
   * nodes, and then stays leaderless.
   */
  recoveredFrom(survivors: readonly number[]): void {
    this.#survivors = survivors;
  }

  /** Describes why the cluster is not fully healthy, or returns null. */
  whyUnhealthy(): string | null {
    const { cluster } = this.#world;
    const down = cluster.machines.filter(({ id }) => !cluster.readyNodes.includes(id));
    if (down.length > 0) {
      return down.map(({ id }) => `node ${id} is ${cluster.simNode(id)?.step ?? "down"}`).join(", ");
    }
    let lastIndex = 0;
    for (const { id } of cluster.machines) {
      const missing = this.#whyNodeUnhealthy(id);
      if (missing !== null) return `node ${id}: ${missing}`;
      lastIndex = Math.max(lastIndex, cluster.inspect(id)!.log.loop.basicStatus().lastIndex);
    }
    const behind = cluster.ids.find((id) => cluster.inspect(id)!.log.loop.basicStatus().commit < lastIndex);
    return behind === undefined ? null : `node ${behind} is behind in the metadata log`;
  }

  /** Describes a partition with an open transaction or an uncommitted marker, or returns null. */
  openTransaction(): string | null {
    const { cluster, invariants } = this.#world;
    for (const id of cluster.liveNodes) {
      for (const partition of cluster.inspect(id)?.services.replicas.all() ?? []) {
        const { topic, key, leadingEpoch, highWatermark, replica } = partition;
        if (leadingEpoch === undefined) continue;
        const shadow = invariants.replicas.shadowOf(replica.log);
        const derived = shadow ? stableOffsetOf(shadow, replica.logStartOffset, highWatermark) : highWatermark;
        // Only the replica knows about a transaction whose batches were all deleted.
        const stableOffset = Math.min(derived, partition.lastStableOffset);
        if (stableOffset === highWatermark) continue;
        return `${topic}-${key.partition} on node ${id} is stable up to ${stableOffset} of ${highWatermark}`;
      }
    }
    return null;
  }

  /**
   * Whether the cluster is healthy and has no pending proposals. A leader's proposal to shrink the ISR can outlive the
   * leader.
   */
  get isStablyHealthy(): boolean {
    return !this.hasPendingProposals && this.whyUnhealthy() === null;
  }

  /** Whether any node is waiting for a metadata change. */
  get hasPendingProposals(): boolean {
    const { cluster } = this.#world;
    return cluster.ids.some((id) => (cluster.inspect(id)?.log.metadata.pendingProposalCount ?? 0) > 0);
  }

  /** The newest metadata image on any live node. */
  get image(): MetadataImage | null {
    let newest: MetadataImage | null = null;
    for (const id of this.#world.cluster.liveNodes) {
      const image = this.#world.cluster.inspect(id)?.log.metadata.image;
      if (image !== undefined && image.appliedIndex > (newest?.appliedIndex ?? -1)) newest = image;
    }
    return newest;
  }

  #whyNodeUnhealthy(id: number): string | null {
    const assembly = this.#world.cluster.inspect(id)!;
    const { metadata } = assembly.log;
    const { replicas } = assembly.services;
    const { quorum } = assembly.voting;
    const { wal } = assembly.storage;
    const voters = quorum.configuration.voters;
    const { cluster } = this.#world;
    const { nodes, desiredRoles } = metadata.image;
    if (cluster.node(id)!.diskStall !== null) return "it has not recovered from a stalled disk";
    const hasRejoined = (node: number) =>
      cluster.mayRejoinAsLearner(node) && nodes.has(node) && !desiredRoles.has(node);
    // All other nodes are initial voters or request to become voters.
    const expected = cluster.ids.filter((node) => voters.includes(node) || !hasRejoined(node));
    if (voters.join() !== expected.join()) return `the voters are ${voters}`;
    for (const { topicId, topic, partition } of wal.partitions()) {
      if (replicas.withDeleted.partition(topicId, partition) === undefined)
        return `it has an unassigned log of ${topic}-${partition}`;
    }
    for (const topic of metadata.image.topics.values()) {
      for (const { partition, leader, isr, replicas: wanted, reassignment } of topic.partitions) {
        const name = `${topic.name}-${partition}`;
        if (reassignment !== undefined) return `${name} is being reassigned to ${wanted}`;
        if (leader < 0 && this.#survivors !== null && !wanted.some((node) => this.#survivors!.includes(node))) continue;
        if (leader < 0) return `${name} has no leader`;
        if (isr.length < wanted.length) return `${name} has the ISR ${isr} of ${wanted}`;
        if (!wanted.includes(id)) continue;
        const replica = replicas.partition(topic.topicId, partition);
        if (replica === undefined) return `${name} could not be opened`;
        if (replica.replica.log.state !== "online") return `the log of ${name} is ${replica.replica.log.state}`;
      }
    }
    return null;
  }

  #raftLeader(): number | null {
    const { cluster } = this.#world;
    let leader: { readonly id: number; readonly term: number } | null = null;
    for (const id of cluster.liveNodes) {
      const status = cluster.inspect(id)?.log.loop.basicStatus();
      if (status?.role === "leader" && status.term > (leader?.term ?? 0)) leader = { id, term: status.term };
    }
    return leader?.id ?? null;
  }
}

function leaderOf(partition: PartitionImage | undefined): number | null {
  return partition === undefined || partition.leader < 0 ? null : partition.leader;
}

/** Computes a group's partition as Kafka does, from the absolute value of Java's `String.hashCode`. */
function partitionOfGroup(groupId: string, count: number): number {
  let hash = 0;
  for (let at = 0; at < groupId.length; at++) hash = (Math.imul(hash, 31) + groupId.charCodeAt(at)) | 0;
  return Math.abs(hash) % count;
}
