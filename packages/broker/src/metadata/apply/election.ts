/**
 * Who leads a partition.
 *
 * A leader is always a live (registered, unfenced) member of the ISR, so it holds everything acknowledged: an acks=all
 * append is answered only when all of the ISR has it on disk. A fenced node is taken out of every ISR of more than one, hence
 * all members of such an ISR are live, and a partition can be offline only with an ISR of exactly one: the last replica
 * standing (KIP-966), which may lead again. Where it cannot, a live member of the ELR, which holds as much (`eligible-replicas.ts`),
 * becomes leader and ISR in its place. A replica whose node has crashed leads only where nobody else has everything, or after its log was
 * compared with another (`unproven-replicas.ts`). A node whose disk is full is in sync only where nobody is who has room (`full-disks.ts`). Only
 * where that is asked for, anybody may lead (`unclean-election.ts`). A replica whose log has failed is treated as if its node were fenced, for
 * this one partition.
 */
import type { NodeId } from "@chronik/raft-core";
import { type MetadataImage, NO_LEADER, type PartitionImage, type TopicImage } from "../image.ts";
import { electionConfigs } from "./election-configs.ts";
import { eligibleAfter, type Surroundings } from "./eligible-replicas.ts";
import { withRoom } from "./full-disks.ts";
import { type Assignment, settled } from "./reassignment.ts";
import { electUncleanly, type UncleanUpdate } from "./unclean-election.ts";
import { type Candidates, holdersOf } from "./unproven-replicas.ts";

type Nodes = MetadataImage["nodes"];

const NOBODY: readonly NodeId[] = [];

/** What happens to a partition. What is absent stays as it is. */
export interface PartitionUpdate extends UncleanUpdate {
  readonly isr?: readonly NodeId[];
  /** The leader's process life has ended, or its right to lead: the epoch grows even where the same node leads again. */
  readonly endsLeadership?: boolean;
  /** The leader may stay, but what followers have said in its epoch must not count any more: the epoch grows. */
  readonly endsEpoch?: boolean;
  readonly awaitsDirectoryId?: string;
  readonly failed?: readonly NodeId[];
  /** This node's log is gone, with the folder it was in. */
  readonly lost?: NodeId;
  /** This node has started again after a crash. */
  readonly crashed?: NodeId;
  /** Other replicas. Those that are not among them any more leave the ISR, and are neither eligible nor failed. */
  readonly assignment?: Assignment;
  readonly replicasWanted?: number;
}

/**
 * The partition after the update, with a leader wherever one may lead, and with its reassignment over where all of the target is in
 * sync now. The same object where nothing changed.
 */
export function updatePartition(
  before: PartitionImage,
  update: PartitionUpdate,
  surroundings: Surroundings,
): PartitionImage {
  const after = electUncleanly(before, updateCleanly(before, update, surroundings), update, surroundings);
  const assignment = settled(after);
  if (assignment === after) return after;
  const end = updateCleanly(after, { assignment }, surroundings);
  const leaderEpoch = Math.min(end.leaderEpoch, before.leaderEpoch + 1);
  return { ...end, leaderEpoch, partitionEpoch: before.partitionEpoch + 1 };
}

/**
 * Where a replica leaves the epoch ends, though the leader may stay: the replica drops its log, and should it ever be one again, nothing
 * that it has acknowledged before may help it into the ISR.
 */
function updateCleanly(before: PartitionImage, update: PartitionUpdate, surroundings: Surroundings): PartitionImage {
  const { nodes } = surroundings;
  const { replicas, reassignment } = update.assignment ?? before;
  const isMoved = replicas !== before.replicas;
  const kept = (some: readonly NodeId[]) => (isMoved ? replicas.filter((nodeId) => some.includes(nodeId)) : some);
  const awaitsDirectoryId = update.awaitsDirectoryId ?? before.awaitsDirectoryId;
  const failed = kept(update.failed ?? before.failed ?? NOBODY);
  const holds = (nodeId: NodeId) => {
    if (nodeId === update.lost || failed.includes(nodeId) || !replicas.includes(nodeId)) return false;
    // Only the last replica standing can have lost what is awaited.
    return awaitsDirectoryId === undefined || !before.isr.includes(nodeId);
  };
  const inSync = withRoom(kept(update.isr ?? before.isr), nodes);
  const doubted = doubtedAfter(before, update);
  const keepsLeader = inSync.includes(before.leader) && update.endsLeadership !== true;
  const others = replicas.filter((nodeId) => !inSync.includes(nodeId) && isHolder(before, nodeId) && holds(nodeId));
  const elected = keepsLeader
    ? { leader: before.leader, isr: inSync }
    : elect({ isr: inSync, awaitsDirectoryId, failed, elr: others, unproven: doubted }, nodes);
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
  const suspects = doubted.filter((nodeId) => nodeId !== leader);
  const replicasWanted = update.replicasWanted ?? before.replicasWanted;
  const after: PartitionImage = {
    partition: before.partition,
    replicas,
    isr,
    leader,
    leaderEpoch: before.leaderEpoch + (newEpoch ? 1 : 0),
    partitionEpoch: before.partitionEpoch + 1,
    ...(stillAwaits === undefined ? {} : { awaitsDirectoryId: stillAwaits }),
    ...(failed.length === 0 ? {} : { failed }),
    ...(before.unclean === undefined ? {} : { unclean: before.unclean }),
    ...(reassignment === undefined ? {} : { reassignment }),
    ...(suspects.length === 0 ? {} : { unproven: suspects }),
    ...(replicasWanted === undefined ? {} : { replicasWanted }),
  };
  const elr = eligibleAfter(before, after, surroundings, holds);
  const unproven = replicas.filter(
    (nodeId) => suspects.includes(nodeId) && (isr.includes(nodeId) || elr?.includes(nodeId)),
  );
  const sameProven = String(unproven) === String(before.unproven ?? NOBODY);
  const sameMarks = failed === (before.failed ?? NOBODY) && elr === before.elr && sameProven;
  const sameMembers = !isMoved && isr === before.isr && replicasWanted === before.replicasWanted;
  if (sameMembers && !newEpoch && stillAwaits === before.awaitsDirectoryId && sameMarks) return before;
  const { unproven: _, ...rest } = after;
  return { ...rest, ...(elr && { elr }), ...(unproven.length > 0 && { unproven }) };
}

/** Whether the replica has all that is committed, unless it has lost or forgotten something. */
function isHolder({ isr, elr }: PartitionImage, nodeId: NodeId): boolean {
  return isr.includes(nodeId) || elr?.includes(nodeId) === true;
}

/** A replica that a leader lets into the ISR has caught up with it, whatever it had forgotten. */
function doubtedAfter(before: PartitionImage, { isr, crashed }: PartitionUpdate): readonly NodeId[] {
  const still = (before.unproven ?? NOBODY).filter((nodeId) => before.isr.includes(nodeId) || !isr?.includes(nodeId));
  if (crashed === undefined || still.includes(crashed) || !isHolder(before, crashed)) return still;
  return [...still, crashed];
}

/** The topic with other configurations. Another `min.insync.replicas` may end what the ELR rests on. */
export function withConfigs(image: MetadataImage, topic: TopicImage, configs: TopicImage["configs"]): TopicImage {
  const { nodes, featureLevel } = image;
  const surroundings = { nodes, configs: electionConfigs(image, { configs }), featureLevel };
  const partitions = mapShared(topic.partitions, (partition) => updatePartition(partition, {}, surroundings));
  return { ...topic, configs, partitions };
}

/** What becomes of {@link PartitionImage.failed} when replicas fail, or are in order again. The same object where nothing changed. */
export function failedAfter(
  { replicas, failed = NOBODY }: PartitionImage,
  isFailed: (nodeId: NodeId, wasFailed: boolean) => boolean,
): readonly NodeId[] {
  const after = replicas.filter((nodeId) => isFailed(nodeId, failed.includes(nodeId)));
  return after.length === failed.length && after.every((nodeId) => failed.includes(nodeId)) ? failed : after;
}

/**
 * A leader from the ISR, or from the ELR, which is the whole ISR then: what others have beyond what is committed may differ. Where there is
 * none the ISR is of one, and the others are eligible.
 */
function elect(candidates: Candidates, nodes: Nodes): { leader: NodeId; isr: readonly NodeId[] } {
  const { isr, elr = NOBODY } = candidates;
  const leader = electLeader(candidates, nodes);
  if (leader !== NO_LEADER) return { leader, isr };
  const able = elr.filter((nodeId) => nodes.get(nodeId)?.fenced === false && isTrusted(candidates, nodeId, nodes));
  const [eligible] = withRoom(able, nodes);
  if (eligible === undefined) return { leader, isr: isr.length > 1 ? isr.slice(0, 1) : isr };
  SIMULATION: globalThis.chronikSometimes?.("an eligible replica outside of the ISR is elected");
  return { leader: eligible, isr: [eligible] };
}

/** Whether the replica has all that is committed, or nobody else could know better. */
function isTrusted(candidates: Candidates, nodeId: NodeId, nodes: Nodes): boolean {
  return !candidates.unproven?.includes(nodeId) || String(holdersOf(candidates, nodes)) === String(nodeId);
}

/** The first member of the ISR, which is in replica order, that is live, has not failed, and is proven or alone. */
export function electLeader(candidates: Candidates, nodes: Nodes): NodeId {
  const leader = candidates.isr.find((nodeId) => {
    const node = nodes.get(nodeId);
    if (node === undefined || node.fenced) return false;
    if (candidates.failed?.includes(nodeId) || !isTrusted(candidates, nodeId, nodes)) return false;
    return candidates.awaitsDirectoryId === undefined || candidates.awaitsDirectoryId === node.directoryId;
  });
  return leader ?? NO_LEADER;
}

/** A topic, with the configurations that its elections go by. */
type ElectionTopic = Pick<TopicImage, "topicId" | "configs">;

/** Every partition of every topic through `change`; topics and the map stay the same objects where nothing changed. */
export function mapPartitions(
  image: Pick<MetadataImage, "topics" | "nodeConfigs">,
  change: (partition: PartitionImage, topic: ElectionTopic) => PartitionImage,
): MetadataImage["topics"] {
  let changedTopics = image.topics;
  for (const topic of image.topics.values()) {
    const told = { topicId: topic.topicId, configs: electionConfigs(image, topic) };
    const partitions = mapShared(topic.partitions, (partition) => change(partition, told));
    if (partitions === topic.partitions) continue;
    changedTopics = changedTopics.with(topic.topicId, { ...topic, partitions });
  }
  return changedTopics;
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
