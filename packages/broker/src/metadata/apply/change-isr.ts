import { errorCodes } from "@chronik/kafka-protocol";
import type { ChangeIsr, ChangeIsrs, IsrWish } from "../command.ts";
import type { MetadataImage, PartitionImage } from "../image.ts";
import type { Refusal } from "./assignments.ts";
import { changeEach } from "./change-each.ts";
import { failedAfter, updatePartition } from "./election.ts";
import { type Outcome, refuse } from "./outcome.ts";

/**
 * AlterPartition (KIP-497): the leader's wish, compared and set. Each member comes with the epoch of the registration that
 * the leader took for in sync: a node that has restarted since, perhaps with an empty disk, is not let in (KIP-841, KIP-903). Nor is one whose
 * disk is full. A leader whose own disk is, gives way to whom it lets in.
 */
export function applyChangeIsr(image: MetadataImage, command: ChangeIsr): Outcome {
  const { image: changed, result } = applyChangeIsrs(image, { changes: [command] });
  const [refused] = result.refused ?? [];
  return refused === undefined ? { image: changed, result } : refuse(image, refused.error, refused.message);
}

/** The same for many partitions, each for itself. */
export function applyChangeIsrs(image: MetadataImage, { changes }: Pick<ChangeIsrs, "changes">): Outcome {
  return changeEach(image, changes, (partition, change, configs) => {
    const refused = whyRefused(image, partition, change);
    if (refused !== null) return refused;
    const members = new Set(change.isr.map((member) => member.nodeId));
    const isr = partition.replicas.filter((nodeId) => members.has(nodeId));
    // Who has caught up in this epoch, which began when its log was said to have failed, has another log now.
    const failed = failedAfter(partition, (nodeId, wasFailed) => wasFailed && !members.has(nodeId));
    return updatePartition(
      partition,
      { isr, failed },
      { nodes: image.nodes, configs, featureLevel: image.featureLevel },
    );
  });
}

function whyRefused(image: MetadataImage, partition: PartitionImage, command: IsrWish): Refusal | null {
  if (partition.leader !== command.leader || partition.leaderEpoch !== command.leaderEpoch) {
    const message = `led by node ${partition.leader} in epoch ${partition.leaderEpoch}`;
    return { error: errorCodes.FENCED_LEADER_EPOCH, message };
  }
  if (partition.partitionEpoch !== command.partitionEpoch) {
    const message = `the partition epoch is ${partition.partitionEpoch}, not ${command.partitionEpoch}`;
    return { error: errorCodes.INVALID_UPDATE_VERSION, message };
  }
  const members = new Set(command.isr.map((member) => member.nodeId));
  if (members.size !== command.isr.length) return { error: errorCodes.INVALID_REQUEST, message: "a node twice" };
  if (!members.has(command.leader)) {
    return { error: errorCodes.INVALID_REQUEST, message: "the ISR lacks its leader" };
  }
  for (const { nodeId, nodeEpoch } of command.isr) {
    const node = image.nodes.get(nodeId);
    if (node?.diskFull && nodeId !== command.leader) {
      return { error: errorCodes.INELIGIBLE_REPLICA, message: `the disk of node ${nodeId} is full` };
    }
    if (partition.replicas.includes(nodeId) && node?.fenced === false && node.nodeEpoch === nodeEpoch) continue;
    SIMULATION: globalThis.chronikSometimes?.("an ISR change names a process that is gone");
    const message = `node ${nodeId} in epoch ${nodeEpoch} is not a live replica`;
    return { error: errorCodes.INELIGIBLE_REPLICA, message };
  }
  return null;
}
