/**
 * Eligible leader replicas (KIP-966).
 *
 * While the ISR is smaller than `min.insync.replicas`, the leader does not advance the high watermark. A replica that
 * leaves the ISR then, or whose departure makes it that small, therefore still has every committed record and may lead
 * if the ISR cannot. The ELR is cleared when the ISR is large enough again. The high watermark is also held while an
 * ISR member is unproven after a crash (`unproven-replicas.ts`).
 *
 * The image and the leader must therefore use the same minimum: the topic's, else the cluster-wide one, else the
 * shared one. Until the nodes share their settings, the default in the leader's registration takes its place, which is
 * fixed until it registers again.
 */
import type { NodeId } from "@chronik/raft-core";
import { ownTopicConfig } from "../../config/index.ts";
import { type MetadataImage, NO_LEADER, type PartitionImage, type TopicImage } from "../image.ts";

/** The state outside a partition on which its elections and ELR depend. */
export interface ElectionContext {
  readonly nodes: MetadataImage["nodes"];
  /** Includes the cluster-wide defaults (`election-configs.ts`). */
  readonly configs: TopicImage["configs"];
  readonly sharedMinIsr?: number | undefined;
  readonly featureLevel: number;
}

/**
 * The effective `min.insync.replicas`, capped at the replica count. Replicas that are being added do not count, so that
 * producers need not wait for them to catch up.
 */
export function neededInSync({ replicas, reassignment }: PartitionImage, minInsyncReplicas: number): number {
  return Math.min(minInsyncReplicas, replicas.length - (reassignment?.adding.length ?? 0));
}

/** The ISR size that the leader needs to advance the high watermark; undefined if the leader runs an older version. */
export function leastInSync(
  partition: PartitionImage,
  { nodes, configs, sharedMinIsr }: ElectionContext,
): number | undefined {
  const leaderDefault = nodes.get(partition.leader)?.minInsyncReplicas;
  if (leaderDefault === undefined) return undefined;
  return neededInSync(partition, ownTopicConfig("min.insync.replicas", configs) ?? sharedMinIsr ?? leaderDefault);
}

/**
 * The ELR after a change; the same object if it is unchanged.
 *
 * @param after The changed partition, without its ELR. An offline partition commits nothing and keeps its ISR of one.
 * @param holds Whether a replica still has its log.
 */
export function eligibleAfter(
  before: PartitionImage,
  after: Omit<PartitionImage, "elr">,
  context: ElectionContext,
  holds: (nodeId: NodeId) => boolean,
): PartitionImage["elr"] {
  const { replicas, isr, leader } = after;
  if (leader !== NO_LEADER) {
    const least = leastInSync(after, context);
    const holdsHighWatermark = isr.some((nodeId) => after.unproven?.includes(nodeId));
    if (least === undefined || (isr.length >= least && !holdsHighWatermark)) return undefined;
  }
  const eligible = replicas.filter(
    (nodeId) => !isr.includes(nodeId) && (before.isr.includes(nodeId) || before.elr?.includes(nodeId)) && holds(nodeId),
  );
  if (eligible.length === 0) return undefined;
  return String(eligible) === String(before.elr) ? before.elr : eligible;
}
