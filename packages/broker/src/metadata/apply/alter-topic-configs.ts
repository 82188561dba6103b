import { errorCodes } from "@chronik/kafka-protocol";
import { DELETION_PROTECTION } from "@chronik/kafka-protocol/internal";
import { ownTopicConfig } from "../../config/index.ts";
import { ACKNOWLEDGED_EARLY, rememberEarlyAcks } from "../acknowledged-early.ts";
import type { AlterTopicConfigs } from "../command.ts";
import { checkRetention, retentionToPin } from "../deletion-protection.ts";
import type { MetadataImage } from "../image.ts";
import { keepFlushMessages } from "../replay/flush-messages.ts";
import { followsOldRule } from "../replay/old-rules.ts";
import { scheduleChangeProblem } from "../schedule-topics.ts";
import { tieringChangeProblem, withoutTieredStarts } from "../tiered-storage.ts";
import { changeConfig, isSameConfigs } from "./change-config.ts";
import { withConfigs } from "./election.ts";
import { accept, type Outcome, reject } from "./outcome.ts";
import type { MetadataRules } from "./rules.ts";

/** The resulting configurations are validated as a whole, as for a new topic. */
export function applyAlterTopicConfigs(
  image: MetadataImage,
  command: AlterTopicConfigs,
  rules: MetadataRules,
): Outcome {
  const topic = image.topics.get(command.topicId);
  if (topic === undefined) return reject(image, errorCodes.UNKNOWN_TOPIC_ID, `no topic with id ${command.topicId}`);
  const configs = new Map(command.replace ? [] : topic.configs);
  configs.delete(ACKNOWLEDGED_EARLY);
  // Omitting the protection from a replacement does not disable it.
  if (ownTopicConfig(DELETION_PROTECTION, topic.configs) === true) {
    configs.set(DELETION_PROTECTION, topic.configs.get(DELETION_PROTECTION)!);
  }
  for (const change of command.changes) {
    const problem = changeConfig(configs, change, rules.topicConfigListDefault(change.name));
    if (problem !== null) return reject(image, errorCodes.INVALID_CONFIG, problem);
  }
  keepFlushMessages(image, topic.configs, configs);
  const { inherited = [] } = command;
  for (const { name, value } of retentionToPin({ ...topic, configs }, inherited)) configs.set(name, value);
  const wanted = Array.from(configs, ([name, value]) => ({ name, value }));
  const invalid =
    rules.validateTopicConfigs(wanted, image.featureLevel) ??
    scheduleChangeProblem(topic.configs, configs) ??
    tieringChangeProblem(topic, configs);
  if (invalid !== null) return reject(image, errorCodes.INVALID_CONFIG, invalid);
  const denied = followsOldRule(image, "ignoresProtection") ? null : checkRetention(topic, configs, inherited);
  if (denied !== null) return { image, result: denied };
  rememberEarlyAcks(image, configs, topic.configs);
  if (isSameConfigs(configs, topic.configs)) return accept(image);
  const topics = image.topics.with(topic.topicId, withoutTieredStarts(withConfigs(image, topic, configs)));
  return accept({ ...image, topics });
}
