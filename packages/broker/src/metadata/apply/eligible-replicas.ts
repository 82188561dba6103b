/**
 * Eligible leader replicas (KIP-966).
 *
 * While an ISR is smaller than `min.insync.replicas` its leader lets the high watermark stand still. So whoever leaves the ISR
 * then, or with the very change that makes it so small, keeps having all that is committed, and may lead when the ISR cannot. That ends with
 * the change that makes the ISR large enough: from then on more is committed, and the others lack it. It stands still as well while a member
 * of the ISR has crashed and is unproven (`unproven-replicas.ts`).
 *
 * It follows that the image and the leader must have the same number in mind. It is the topic's own, or what was set for
 * all nodes, or else the leader's, which its registration says and which stays what it is until it registers again.
 */
import type { NodeId } from "@chronik/raft-core";
import { ownTopicConfig } from "../../config/effective-topic-config.ts";
import { type MetadataImage, NO_LEADER, type PartitionImage, type TopicImage } from "../image.ts";

/** What a partition's ELR depends on beside the partition. */
export interface Surroundings {
  readonly nodes: MetadataImage["nodes"];
  /** With the defaults that all nodes agree on (`election-configs.ts`). */
  readonly configs: TopicImage["configs"];
  readonly featureLevel: number;
}

/**
 * A topic with fewer replicas than `min.insync.replicas` asks for can at best have them all; and while some are being added, all that it
 * had: producers need not wait until a new replica has caught up.
 */
export function neededInSync({ replicas, reassignment }: PartitionImage, minInsyncReplicas: number): number {
  return Math.min(minInsyncReplicas, replicas.length - (reassignment?.adding.length ?? 0));
}

/** How many members the ISR must have for its leader to raise the high watermark; undefined where the leader's version does not say. */
export function leastInSync(
  partition: PartitionImage,
  { nodes, configs }: Pick<Surroundings, "nodes" | "configs">,
): number | undefined {
  const leaderDefault = nodes.get(partition.leader)?.minInsyncReplicas;
  if (leaderDefault === undefined) return undefined;
  return neededInSync(partition, ownTopicConfig("min.insync.replicas", configs) ?? leaderDefault);
}

/**
 * The ELR after a change; the same object where it stays as it was.
 *
 * @param after The partition but for its ELR. While it is offline nothing is committed, and nobody leaves an ISR, which is of one then.
 * @param holds Whether a replica has its log still.
 */
export function eligibleAfter(
  before: PartitionImage,
  after: Omit<PartitionImage, "elr">,
  surroundings: Surroundings,
  holds: (nodeId: NodeId) => boolean,
): PartitionImage["elr"] {
  const { replicas, isr, leader } = after;
  if (leader !== NO_LEADER) {
    const least = leastInSync(after, surroundings);
    const standsStill = isr.some((nodeId) => after.unproven?.includes(nodeId));
    if (least === undefined || (isr.length >= least && !standsStill)) return undefined;
  }
  const eligible = replicas.filter(
    (nodeId) => !isr.includes(nodeId) && (before.isr.includes(nodeId) || before.elr?.includes(nodeId)) && holds(nodeId),
  );
  if (eligible.length === 0) return undefined;
  return String(eligible) === String(before.elr) ? before.elr : eligible;
}
