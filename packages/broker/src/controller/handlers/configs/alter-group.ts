import { errorCodes } from "@chronik/kafka-protocol";
import { GROUP_CONFIGS, isGroupConfigName, validateGroupConfig, validateGroupConfigs } from "../../../config/index.ts";
import type { AlterGroupConfigs, CommandResult } from "../../../metadata/index.ts";
import type { ProposeInTime, Services } from "../../../requests/index.ts";
import { dryRun } from "../../../requests/index.ts";
import type { ResourceChanges } from "./resource-changes.ts";

/** Changes the configuration of a group. As in Kafka, the group does not have to exist. */
export function alterGroup(
  services: Services,
  { resourceName: groupId, changes, replace }: ResourceChanges,
  { validateOnly, propose }: { readonly validateOnly: boolean; readonly propose: ProposeInTime },
  done: (result: CommandResult) => void,
): void {
  const command: AlterGroupConfigs = {
    kind: "alterGroupConfigs",
    groupId,
    replace,
    changes: changes.map(({ name, operation, value }) => {
      const isList = isGroupConfigName(name) && GROUP_CONFIGS[name].type === "list";
      return { name, operation, value: value ?? "", ...(isList && { listDefault: GROUP_CONFIGS[name].default ?? "" }) };
    }),
  };
  const result = validate(services, command);
  if (validateOnly || result.error !== errorCodes.NONE) done(result);
  else propose(command, done);
}

/** Validates only the changed values, so that those stored under other limits do not block a change. */
function validate(services: Services, command: AlterGroupConfigs): CommandResult {
  const { image, result } = dryRun(services, command);
  if (result.error !== errorCodes.NONE) return result;
  const configs = image.groupConfigs.get(command.groupId)?.configs;
  if (configs === undefined) return result;
  const changed = command.changes.map(({ name }) => name);
  for (const name of changed) {
    const value = configs.get(name);
    const problem = value === undefined ? null : validateGroupConfig(name, value, services.options);
    if (problem !== null) return invalid(problem);
  }
  const problem = validateGroupConfigs(configs, changed, services.options);
  return problem === null ? result : invalid(problem);
}

function invalid(message: string): CommandResult {
  return { error: errorCodes.INVALID_CONFIG, message };
}
