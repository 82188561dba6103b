/**
 * Partition leader election.
 *
 * A leader is always a live (registered, unfenced) ISR member, so it holds every acknowledged record: an acks=all
 * append completes only when the whole ISR has it on disk. A fenced node leaves every ISR with more than one member, so
 * a partition can be offline only with an ISR of one: the last replica standing (KIP-966), which may lead again.
 *
 * - If that replica cannot lead, a live ELR member becomes leader and sole ISR member (`eligible-replicas.ts`).
 * - A replica whose node crashed leads only if no other has all records, or after a log comparison
 *   (`unproven-replicas.ts`).
 * - A node with a full or stalled disk stays in the ISR only if no member can write (`unwritable-disks.ts`).
 * - Any replica may lead only in an unclean election (`unclean-election.ts`).
 * - A replica with a failed log is treated as fenced for that partition.
 */

import type { NodeId } from "@chronik/raft-core";
import { storedTopics, withStoredTopics } from "../deleted-topics.ts";
import { type MetadataImage, NO_LEADER, type PartitionImage, type TopicId, type TopicImage } from "../image.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { electionContext } from "./election-configs.ts";
import { type ElectionContext, eligibleAfter } from "./eligible-replicas.ts";
import { type Assignment, settled } from "./reassignment.ts";
import { electUncleanly, type UncleanUpdate } from "./unclean-election.ts";
import { type Candidates, holdersOf } from "./unproven-replicas.ts";
import { preferWritable } from "./unwritable-disks.ts";

type Nodes = MetadataImage["nodes"];

const NO_NODES: readonly NodeId[] = [];

/** A change to a partition. Absent fields stay unchanged. */
export interface PartitionUpdate extends UncleanUpdate {
  readonly isr?: readonly NodeId[];
  /** The leader restarted or lost its right to lead. Bumps the epoch even if the same node is re-elected. */
  readonly endsLeadership?: boolean;
  /** Bumps the epoch to void the followers' acknowledgments. The leader may stay. */
  readonly endsEpoch?: boolean;
  readonly awaitsDirectoryId?: string;
  readonly failed?: readonly NodeId[];
  /** This node lost its log together with its data directory. */
  readonly lost?: NodeId;
  /** This node restarted after a crash. */
  readonly crashed?: NodeId;
  /** A new assignment. Removed replicas leave the ISR, the ELR and the failed list. */
  readonly assignment?: Assignment;
  readonly replicasWanted?: number;
}

/**
 * Applies the update, elects a leader if possible, and completes a reassignment whose target is in sync. Returns the
 * same object if nothing changed.
 */
export function updatePartition(
  before: PartitionImage,
  update: PartitionUpdate,
  context: ElectionContext,
): PartitionImage {
  const after = electUncleanly(before, updateCleanly(before, update, context), update, context);
  const assignment = settled(after);
  if (assignment === after) return after;
  const end = updateCleanly(after, { assignment }, context);
  const leaderEpoch = Math.min(end.leaderEpoch, before.leaderEpoch + 1);
  return { ...end, leaderEpoch, partitionEpoch: before.partitionEpoch + 1 };
}

/**
 * Removing a replica bumps the leader epoch even if the leader stays. The replica deletes its log, so if it is
 * re-added, its earlier acknowledgments must not get it into the ISR.
 */
function updateCleanly(before: PartitionImage, update: PartitionUpdate, context: ElectionContext): PartitionImage {
  const { nodes } = context;
  const { replicas, reassignment } = update.assignment ?? before;
  const isMoved = replicas !== before.replicas;
  const kept = (some: readonly NodeId[]) => (isMoved ? replicas.filter((nodeId) => some.includes(nodeId)) : some);
  const awaitsDirectoryId = update.awaitsDirectoryId ?? before.awaitsDirectoryId;
  const failed = kept(update.failed ?? before.failed ?? NO_NODES);
  const holds = (nodeId: NodeId) => {
    if (nodeId === update.lost || failed.includes(nodeId) || !replicas.includes(nodeId)) return false;
    // Only the last replica standing can have lost the awaited directory.
    return awaitsDirectoryId === undefined || !before.isr.includes(nodeId);
  };
  const inSync = preferWritable(kept(update.isr ?? before.isr), nodes);
  const unprovenNodes = unprovenAfter(before, update);
  const keepsLeader = inSync.includes(before.leader) && update.endsLeadership !== true;
  const others = replicas.filter((nodeId) => !inSync.includes(nodeId) && isHolder(before, nodeId) && holds(nodeId));
  const elected = keepsLeader
    ? { leader: before.leader, isr: inSync }
    : elect({ isr: inSync, awaitsDirectoryId, failed, elr: others, unproven: unprovenNodes }, nodes);
  const { leader, isr } = elected;
  const isLeft = isMoved && !before.replicas.every((nodeId) => replicas.includes(nodeId));
  const endsEpoch = update.endsLeadership === true || update.endsEpoch === true || isLeft;
  const newEpoch = leader !== before.leader || (endsEpoch && before.leader !== NO_LEADER);
  if (leader === NO_LEADER && before.leader !== NO_LEADER) {
    SIMULATION: globalThis.chronikSometimes?.("a partition is left without a leader");
  } else if (before.leader === NO_LEADER && before.isr.includes(leader)) {
    SIMULATION: globalThis.chronikSometimes?.("the last replica standing leads again");
  }
  const stillAwaits = leader === NO_LEADER ? awaitsDirectoryId : undefined;
  const suspects = unprovenNodes.filter((nodeId) => nodeId !== leader);
  const replicasWanted = update.replicasWanted ?? before.replicasWanted;
  const sinceEpoch = newEpoch && !followsOldRule(context, "forgetsLeaderStart") ? before.leaderEpoch : undefined;
  const leaderSinceEpoch = keepsLeader ? (before.leaderSinceEpoch ?? sinceEpoch) : undefined;
  const after: PartitionImage = {
    partition: before.partition,
    replicas,
    isr,
    leader,
    leaderEpoch: before.leaderEpoch + (newEpoch ? 1 : 0),
    ...(leaderSinceEpoch === undefined ? {} : { leaderSinceEpoch }),
    partitionEpoch: before.partitionEpoch + 1,
    ...(stillAwaits === undefined ? {} : { awaitsDirectoryId: stillAwaits }),
    ...(failed.length === 0 ? {} : { failed }),
    ...(before.unclean === undefined ? {} : { unclean: before.unclean }),
    ...(before.losses === undefined ? {} : { losses: before.losses }),
    ...(before.lossReview === undefined ? {} : { lossReview: before.lossReview }),
    ...(before.tieredStartOffset === undefined ? {} : { tieredStartOffset: before.tieredStartOffset }),
    ...(before.sealed === undefined ? {} : { sealed: before.sealed }),
    ...(before.restoreGaps === undefined ? {} : { restoreGaps: before.restoreGaps }),
    ...(reassignment === undefined ? {} : { reassignment }),
    ...(suspects.length === 0 ? {} : { unproven: suspects }),
    ...(replicasWanted === undefined ? {} : { replicasWanted }),
  };
  const elr = eligibleAfter(before, after, context, holds);
  const unproven = replicas.filter(
    (nodeId) => suspects.includes(nodeId) && (isr.includes(nodeId) || elr?.includes(nodeId)),
  );
  const sameProven = String(unproven) === String(before.unproven ?? NO_NODES);
  const sameMarks = failed === (before.failed ?? NO_NODES) && elr === before.elr && sameProven;
  const sameMembers = !isMoved && isr === before.isr && replicasWanted === before.replicasWanted;
  if (sameMembers && !newEpoch && stillAwaits === before.awaitsDirectoryId && sameMarks) return before;
  const { unproven: _, ...rest } = after;
  return { ...rest, ...(elr && { elr }), ...(unproven.length > 0 && { unproven }) };
}

/** Whether the replica has all committed records, unless it has since lost data. */
function isHolder({ isr, elr }: PartitionImage, nodeId: NodeId): boolean {
  return isr.includes(nodeId) || elr?.includes(nodeId) === true;
}

/** The unproven replicas after the update. One that a leader adds to the ISR has caught up, so it is proven. */
function unprovenAfter(before: PartitionImage, { isr, crashed }: PartitionUpdate): readonly NodeId[] {
  const still = (before.unproven ?? NO_NODES).filter((nodeId) => before.isr.includes(nodeId) || !isr?.includes(nodeId));
  if (crashed === undefined || still.includes(crashed) || !isHolder(before, crashed)) return still;
  return [...still, crashed];
}

/** Applies new configurations to a topic. A new `min.insync.replicas` can invalidate the ELR. */
export function withConfigs(image: MetadataImage, topic: TopicImage, configs: TopicImage["configs"]): TopicImage {
  const context = electionContext(image, { configs });
  const partitions = mapShared(topic.partitions, (partition) => updatePartition(partition, {}, context));
  return { ...topic, configs, partitions };
}

/** Recomputes {@link PartitionImage.failed}. Returns the same object if nothing changed. */
export function failedAfter(
  { replicas, failed = NO_NODES }: PartitionImage,
  isFailed: (nodeId: NodeId, wasFailed: boolean) => boolean,
): readonly NodeId[] {
  const after = replicas.filter((nodeId) => isFailed(nodeId, failed.includes(nodeId)));
  return after.length === failed.length && after.every((nodeId) => failed.includes(nodeId)) ? failed : after;
}

/**
 * Elects a leader from the ISR, or else from the ELR. An ELR leader becomes the whole ISR, because the other logs may
 * differ beyond the high watermark. Without a leader, the ISR shrinks to one and the others become eligible.
 */
function elect(candidates: Candidates, nodes: Nodes): { leader: NodeId; isr: readonly NodeId[] } {
  const { isr, elr = NO_NODES } = candidates;
  const leader = electLeader(candidates, nodes);
  if (leader !== NO_LEADER) return { leader, isr };
  const able = elr.filter((nodeId) => nodes.get(nodeId)?.fenced === false && isTrusted(candidates, nodeId, nodes));
  const [eligible] = preferWritable(able, nodes);
  if (eligible === undefined) return { leader, isr: isr.length > 1 ? isr.slice(0, 1) : isr };
  SIMULATION: globalThis.chronikSometimes?.("an eligible replica outside of the ISR is elected");
  return { leader: eligible, isr: [eligible] };
}

/** Whether the replica is proven, or is the only one that could have all committed records. */
function isTrusted(candidates: Candidates, nodeId: NodeId, nodes: Nodes): boolean {
  return !candidates.unproven?.includes(nodeId) || String(holdersOf(candidates, nodes)) === String(nodeId);
}

/** Returns the first ISR member, in replica order, that is live, not failed, and proven or alone. */
export function electLeader(candidates: Candidates, nodes: Nodes): NodeId {
  const leader = candidates.isr.find((nodeId) => {
    const node = nodes.get(nodeId);
    if (node === undefined || node.fenced) return false;
    if (candidates.failed?.includes(nodeId) || !isTrusted(candidates, nodeId, nodes)) return false;
    return candidates.awaitsDirectoryId === undefined || candidates.awaitsDirectoryId === node.directoryId;
  });
  return leader ?? NO_LEADER;
}

/** Returns the image with every partition of every stored topic mapped, sharing unchanged objects. */
export function mapPartitions(
  image: MetadataImage,
  change: (partition: PartitionImage, context: ElectionContext, topicId: TopicId) => PartitionImage,
): MetadataImage {
  const changed: TopicImage[] = [];
  for (const topic of storedTopics(image)) {
    const context = electionContext(image, topic);
    const partitions = mapShared(topic.partitions, (partition) => change(partition, context, topic.topicId));
    if (partitions !== topic.partitions) changed.push({ ...topic, partitions });
  }
  return withStoredTopics(image, changed);
}

function mapShared<T>(items: readonly T[], change: (item: T) => T): readonly T[] {
  let changed = false;
  const mapped = items.map((item) => {
    const next = change(item);
    changed ||= next !== item;
    return next;
  });
  return changed ? mapped : items;
}
