import { errorCodes } from "@chronik/kafka-protocol";
import type { ChangeIsr, ChangeIsrs, IsrRequest } from "../command.ts";
import type { MetadataImage, PartitionImage } from "../image.ts";
import type { Rejection } from "./assignments.ts";
import { changeEach } from "./change-each.ts";
import { failedAfter, updatePartition } from "./election.ts";
import { type Outcome, reject } from "./outcome.ts";
import { whyUnwritable } from "./unwritable-disks.ts";

/**
 * AlterPartition (KIP-497): compare-and-set of the ISR that the leader requests. Each member carries the node epoch at
 * which the leader saw it in sync, so a node that has since restarted, possibly with an empty disk, is rejected
 * (KIP-841, KIP-903). So is a node whose disk is full or stalled. Such a leader hands over to a replica it adds.
 */
export function applyChangeIsr(image: MetadataImage, command: ChangeIsr): Outcome {
  const { image: changed, result } = applyChangeIsrs(image, { changes: [command] });
  const [rejection] = result.refused ?? [];
  return rejection === undefined ? { image: changed, result } : reject(image, rejection.error, rejection.message);
}

/** Applies several ISR changes independently. */
export function applyChangeIsrs(image: MetadataImage, { changes }: Pick<ChangeIsrs, "changes">): Outcome {
  return changeEach(image, changes, (partition, change, context) => {
    const rejection = validateChange(image, partition, change);
    if (rejection !== null) return rejection;
    const members = new Set(change.isr.map((member) => member.nodeId));
    const isr = partition.replicas.filter((nodeId) => members.has(nodeId));
    // A replica that caught up in this epoch, which began when it was marked failed, has a new log.
    const failed = failedAfter(partition, (nodeId, wasFailed) => wasFailed && !members.has(nodeId));
    return updatePartition(partition, { isr, failed }, context);
  });
}

function validateChange(image: MetadataImage, partition: PartitionImage, command: IsrRequest): Rejection | null {
  if (partition.leader !== command.leader || partition.leaderEpoch !== command.leaderEpoch) {
    const message = `led by node ${partition.leader} in epoch ${partition.leaderEpoch}`;
    return { error: errorCodes.FENCED_LEADER_EPOCH, message };
  }
  if (partition.partitionEpoch !== command.partitionEpoch) {
    const message = `the partition epoch is ${partition.partitionEpoch}, not ${command.partitionEpoch}`;
    return { error: errorCodes.INVALID_UPDATE_VERSION, message };
  }
  const members = new Set(command.isr.map((member) => member.nodeId));
  if (members.size !== command.isr.length)
    return { error: errorCodes.INVALID_REQUEST, message: "a node is listed twice" };
  if (!members.has(command.leader)) {
    return { error: errorCodes.INVALID_REQUEST, message: "the ISR lacks its leader" };
  }
  for (const { nodeId, nodeEpoch } of command.isr) {
    const node = image.nodes.get(nodeId);
    const obstacle = nodeId === command.leader ? null : whyUnwritable(node);
    if (obstacle !== null) return { error: errorCodes.INELIGIBLE_REPLICA, message: obstacle };
    if (partition.replicas.includes(nodeId) && node?.fenced === false && node.nodeEpoch === nodeEpoch) continue;
    SIMULATION: globalThis.chronikSometimes?.("an ISR change names a stale incarnation");
    const message = `node ${nodeId} in epoch ${nodeEpoch} is not a live replica`;
    return { error: errorCodes.INELIGIBLE_REPLICA, message };
  }
  return null;
}
