import { errorCodes } from "@chronik/kafka-protocol";
import type { AcknowledgeLosses } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { unacknowledgedLoss } from "../log-losses.ts";
import { changeEach } from "./change-each.ts";
import type { Outcome } from "./outcome.ts";

/**
 * Acknowledges each partition's losses if the last one is the given one. A loss that was recorded while the command was
 * in flight has another epoch, so it stays open. The history of the losses is kept, because stored positions need it.
 */
export function applyAcknowledgeLosses(image: MetadataImage, { losses }: AcknowledgeLosses): Outcome {
  return changeEach(image, losses, (partition, { leaderEpoch }) => {
    if (unacknowledgedLoss(partition)?.leaderEpoch !== leaderEpoch) {
      const message = `the partition has no unacknowledged loss whose last leader epoch is ${leaderEpoch}`;
      return { error: errorCodes.FENCED_LEADER_EPOCH, message };
    }
    // The epoch of a gap may be that of a future loss.
    const lossReview = { acknowledgedEpoch: partition.unclean?.last?.leaderEpoch ?? -1, isOpen: false };
    return { ...partition, lossReview, partitionEpoch: partition.partitionEpoch + 1 };
  });
}
