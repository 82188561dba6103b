import type { ElectLeaders } from "../command.ts";
import type { MetadataImage, PartitionImage } from "../image.ts";
import { electLeader, mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome } from "./outcome.ts";
import { PartitionSet } from "./partition-set.ts";

/**
 * Elects the preferred leader (the first replica) if it is live and in sync, or requests an unclean election for a
 * leaderless partition. Never rejected: other partitions stay unchanged, and the caller sees that in the image.
 */
export function applyElectLeaders(image: MetadataImage, command: ElectLeaders): Outcome {
  const wanted = new PartitionSet(command.partitions);
  const changed = mapPartitions(image, (partition, context, topicId) => {
    if (!wanted.has(topicId, partition.partition)) return partition;
    if (command.unclean === true) return updatePartition(partition, { requestsUnclean: true }, context);
    if (!awaitsPreferredLeader(image, partition)) return partition;
    return updatePartition(partition, { endsLeadership: true }, context);
  });
  return accept(changed);
}

/** Whether another replica leads although the preferred one could. */
export function awaitsPreferredLeader({ nodes }: MetadataImage, partition: PartitionImage): boolean {
  const [preferred] = partition.replicas;
  return partition.leader !== preferred && electLeader(partition, nodes) === preferred;
}
