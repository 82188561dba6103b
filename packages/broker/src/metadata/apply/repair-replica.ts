import { errorCodes } from "@chronik/kafka-protocol";
import type { RepairReplica } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { changeEach } from "./change-each.ts";
import { afterFailure } from "./fail-replicas.ts";
import { type Outcome, reject } from "./outcome.ts";
import { registrationOf } from "./registration-of.ts";

/**
 * Marks a corrupt replica as failed and makes the verified source the leader, so that the replica is refilled from an
 * intact log. The proposer checked the ISR in one partition epoch, and the command applies only in that epoch. Of two
 * replicas that each count on the other, only the first therefore leaves.
 */
export function applyRepairReplica(image: MetadataImage, command: RepairReplica): Outcome {
  const found = registrationOf(image, command);
  if ("rejection" in found) return found.rejection;

  const { nodeId, partitionEpoch, source } = command;
  const outcome = changeEach(image, [command], (partition, _, context) => {
    if (partition.partitionEpoch !== partitionEpoch) {
      const message = `the partition epoch is ${partition.partitionEpoch}, not ${partitionEpoch}`;
      return { error: errorCodes.INVALID_UPDATE_VERSION, message };
    }
    const after = afterFailure(partition, nodeId, context);
    const mayLead = after.isr.includes(source) && !after.unproven?.includes(source) && !after.failed?.includes(source);
    if (mayLead && after.leaderEpoch > partition.leaderEpoch && image.nodes.get(source)?.fenced === false) {
      return { ...after, leader: source };
    }
    return { error: errorCodes.INELIGIBLE_REPLICA, message: `node ${source} cannot lead the partition` };
  });
  const [rejection] = outcome.result.refused ?? [];
  return rejection === undefined ? outcome : reject(image, rejection.error, rejection.message);
}
