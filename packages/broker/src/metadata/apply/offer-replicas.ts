import type { OfferReplicas } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { partitionId } from "../partition-id.ts";
import { mapPartitions, updatePartition } from "./election.ts";
import { accept, type Outcome } from "./outcome.ts";
import { registrationOf } from "./registration-of.ts";
import { awaitsOffers } from "./unclean-election.ts";

/**
 * Records log offers. An offer is ignored if the partition has had a leader since, because the log may have changed.
 */
export function applyOfferReplicas(image: MetadataImage, command: OfferReplicas): Outcome {
  const found = registrationOf(image, command);
  if ("rejection" in found) return found.rejection;
  const { nodeId, nodeEpoch } = command;
  const offered = new Map(command.replicas.map((replica) => [partitionId(replica), replica]));
  const changed = mapPartitions(image, (partition, context, topicId) => {
    const replica = offered.get(partitionId({ topicId, partition: partition.partition }));
    if (replica?.leaderEpoch !== partition.leaderEpoch || !awaitsOffers(partition, context.configs)) return partition;
    const { lastEpoch, endOffset } = replica;
    return updatePartition(partition, { offer: { nodeId, nodeEpoch, lastEpoch, endOffset } }, context);
  });
  return accept(changed);
}
