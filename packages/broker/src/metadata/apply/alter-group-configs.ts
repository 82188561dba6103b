import { errorCodes } from "@chronik/kafka-protocol";
import type { AlterGroupConfigs } from "../command.ts";
import type { MetadataImage } from "../image.ts";
import { changeConfig, isSameConfigs } from "./change-config.ts";
import { accept, type Outcome, reject } from "./outcome.ts";

/** Maximum number of groups with configurations. Configurations outlive their group, so nothing else bounds them. */
export const CONFIGURED_GROUPS_MAX = 10_000;
/** Maximum total length of a group's id and of the names and values of its configurations. */
export const GROUP_CONFIGS_LENGTH_MAX = 2048;

const NONE: ReadonlyMap<string, string> = new Map();

/** Names and values are validated by the proposer, because their limits are node settings. */
export function applyAlterGroupConfigs(image: MetadataImage, command: AlterGroupConfigs): Outcome {
  const { groupId, replace, changes } = command;
  const { groupConfigs } = image;
  const before = groupConfigs.get(groupId)?.configs ?? NONE;
  const configs = new Map(replace ? NONE : before);
  for (const change of changes) {
    if (command.keepsValues && change.operation === "set" && configs.has(change.name)) continue;
    const problem = changeConfig(configs, change, change.listDefault);
    if (problem !== null) return reject(image, errorCodes.INVALID_CONFIG, problem);
  }
  if (isSameConfigs(configs, before)) return accept(image);
  if (configs.size === 0) return accept({ ...image, groupConfigs: groupConfigs.without(groupId) });
  const length = [...configs].reduce((sum, [name, value]) => sum + name.length + value.length, groupId.length);
  if (length > GROUP_CONFIGS_LENGTH_MAX) {
    const message = `group id and configurations have ${length} characters; the limit is ${GROUP_CONFIGS_LENGTH_MAX}`;
    return reject(image, errorCodes.INVALID_CONFIG, message);
  }
  if (before === NONE && groupConfigs.size >= CONFIGURED_GROUPS_MAX) {
    const message = `at most ${CONFIGURED_GROUPS_MAX} groups can have configurations; delete those of unused groups`;
    return reject(image, errorCodes.POLICY_VIOLATION, message);
  }
  return accept({ ...image, groupConfigs: groupConfigs.with(groupId, { groupId, configs }) });
}
