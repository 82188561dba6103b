import type { ElectLeaders } from "../command.ts";
import type { MetadataImage, PartitionImage } from "../image.ts";
import { electLeader, mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome } from "./outcome.ts";
import { PartitionSet } from "./partition-set.ts";

/**
 * Where the preferred leader, the first replica, is in sync and live, and another one leads, it takes over. An unclean election is
 * begun where nobody leads. Never refused: a partition for which neither holds, or which is gone, stays as it is, and whoever asked sees that.
 */
export function applyElectLeaders(image: MetadataImage, command: ElectLeaders): Outcome {
  const wanted = new PartitionSet(command.partitions);
  const topics = mapPartitions(image, (partition, { topicId, configs }) => {
    if (!wanted.has(topicId, partition.partition)) return partition;
    const surroundings = { nodes: image.nodes, configs, featureLevel: image.featureLevel };
    if (command.unclean === true) return updatePartition(partition, { requestsUnclean: true }, surroundings);
    if (!awaitsPreferredLeader(image, partition)) return partition;
    return updatePartition(partition, { endsLeadership: true }, surroundings);
  });
  return accept({ ...image, topics });
}

/** Whether another replica leads although the preferred one could. */
export function awaitsPreferredLeader({ nodes }: MetadataImage, partition: PartitionImage): boolean {
  const [preferred] = partition.replicas;
  return partition.leader !== preferred && electLeader(partition, nodes) === preferred;
}
