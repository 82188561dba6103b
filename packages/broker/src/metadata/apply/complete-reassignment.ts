import { errorCodes } from "@chronik/kafka-protocol";
import type { CompleteReassignment } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { changeEach } from "./change-each.ts";
import { updatePartition } from "./election.ts";
import type { Outcome } from "./outcome.ts";
import { awaitsVerification, targetReplicas } from "./reassignment.ts";

export function applyCompleteReassignment(image: MetadataImage, command: CompleteReassignment): Outcome {
  return changeEach(image, [command], (partition, { partitionEpoch }, context) =>
    partition.partitionEpoch === partitionEpoch && awaitsVerification(partition)
      ? updatePartition(partition, { assignment: { replicas: targetReplicas(partition) } }, context)
      : { error: errorCodes.INVALID_UPDATE_VERSION, message: "the partition has changed since its verification" },
  );
}
