import type { MetadataCommand } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { applyAllocateProducerIds } from "./allocate-producer-ids.ts";
import { applyAlterAccess } from "./alter-access.ts";
import { applyAlterNodeConfigs } from "./alter-node-configs.ts";
import { applyAlterReassignments } from "./alter-reassignments.ts";
import { applyAlterTopicConfigs } from "./alter-topic-configs.ts";
import { applyChangeIsr, applyChangeIsrs } from "./change-isr.ts";
import { applyCreatePartitions } from "./create-partitions.ts";
import { applyCreateTopic } from "./create-topic.ts";
import { applyDeleteTopic } from "./delete-topic.ts";
import { applyElectLeaders } from "./elect-leaders.ts";
import { applyFailReplicas } from "./fail-replicas.ts";
import { applyFenceNode } from "./fence-node.ts";
import { withInstanceId } from "./instance-id.ts";
import { applyOfferReplicas } from "./offer-replicas.ts";
import type { Outcome } from "./outcome.ts";
import { applyRegisterNode } from "./register-node.ts";
import type { MetadataRules } from "./rules.ts";
import { applySeatNode } from "./seat-node.ts";
import { applySetDiskFull } from "./set-disk-full.ts";
import { applySetFeatureLevel } from "./set-feature-level.ts";
import { applyUnfenceNode } from "./unfence-node.ts";
import { applyUnregisterNode } from "./unregister-node.ts";

/**
 * Applies a command and returns the new image and the result. Pure, deterministic and total: an invalid command is
 * rejected with a Kafka error code and changes only `appliedIndex`.
 */
export function applyCommand(
  image: MetadataImage,
  command: MetadataCommand,
  entryIndex: number,
  rules: MetadataRules,
): Outcome {
  const { image: changed, result } = dispatch(image, command, entryIndex, rules);
  return { image: { ...withInstanceId(changed), appliedIndex: entryIndex }, result };
}

function dispatch(image: MetadataImage, command: MetadataCommand, entryIndex: number, rules: MetadataRules): Outcome {
  switch (command.kind) {
    case "registerNode":
      return applyRegisterNode(image, command, entryIndex);
    case "fenceNode":
      return applyFenceNode(image, command);
    case "unfenceNode":
      return applyUnfenceNode(image, command);
    case "createTopic":
      return applyCreateTopic(image, command, rules);
    case "deleteTopic":
      return applyDeleteTopic(image, command);
    case "createPartitions":
      return applyCreatePartitions(image, command);
    case "electLeaders":
      return applyElectLeaders(image, command);
    case "alterTopicConfigs":
      return applyAlterTopicConfigs(image, command, rules);
    case "alterNodeConfigs":
      return applyAlterNodeConfigs(image, command);
    case "alterAccess":
      return applyAlterAccess(image, command);
    case "changeIsr":
      return applyChangeIsr(image, command);
    case "changeIsrs":
      return applyChangeIsrs(image, command);
    case "failReplicas":
      return applyFailReplicas(image, command);
    case "setDiskFull":
      return applySetDiskFull(image, command);
    case "offerReplicas":
      return applyOfferReplicas(image, command);
    case "allocateProducerIds":
      return applyAllocateProducerIds(image, command);
    case "seatNode":
      return applySeatNode(image, command);
    case "unregisterNode":
      return applyUnregisterNode(image, command);
    case "setFeatureLevel":
      return applySetFeatureLevel(image, command);
    case "alterReassignments":
      return applyAlterReassignments(image, command);
  }
}
