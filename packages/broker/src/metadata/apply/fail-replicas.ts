import type { NodeId } from "@chronik/raft-core";
import type { FailReplicas } from "../command.ts";
import type { MetadataImage, PartitionImage } from "../image.ts";
import { failedAfter, mapPartitions, updatePartition } from "./election.ts";
import type { ElectionContext } from "./eligible-replicas.ts";
import { accept, type Outcome } from "./outcome.ts";
import { PartitionSet } from "./partition-set.ts";
import { registrationOf } from "./registration-of.ts";

/**
 * Fences the node for the listed partitions only: it loses their leadership and leaves ISRs with other members. If it
 * is the only in-sync replica it stays in the ISR, and the partition is offline until the node restarts with a usable
 * log.
 *
 * The leader epoch is bumped even if another node leads. The replica will delete and refetch its log, so its earlier
 * acknowledgments, including in-flight ones, must not get it into the ISR. Partitions that were deleted or have no
 * replica on the node are skipped, since the command may have raced with their removal.
 */
export function applyFailReplicas(image: MetadataImage, command: FailReplicas): Outcome {
  const found = registrationOf(image, command);
  if ("rejection" in found) return found.rejection;

  const { nodeId } = command;
  const failed = new PartitionSet(command.failed);
  const changed = mapPartitions(image, (partition, context, topicId) => {
    if (!partition.replicas.includes(nodeId) || !failed.has(topicId, partition.partition)) return partition;
    return afterFailure(partition, nodeId, context);
  });
  return accept(changed);
}

/** Returns the partition after the node's replica has failed. */
export function afterFailure(partition: PartitionImage, nodeId: NodeId, context: ElectionContext): PartitionImage {
  const inOfMany = partition.isr.length > 1 && partition.isr.includes(nodeId);
  return updatePartition(
    partition,
    {
      isr: inOfMany ? partition.isr.filter((member) => member !== nodeId) : partition.isr,
      failed: failedAfter(partition, (replica, wasFailed) => wasFailed || replica === nodeId),
      endsLeadership: partition.leader === nodeId,
      endsEpoch: true,
      withdrawsOffer: nodeId,
    },
    context,
  );
}
