import {
  alterConfigs,
  describeConfigs,
  errorCodes,
  incrementalAlterConfigs,
  type RequestOf,
} from "@chronik/kafka-protocol";
import { FEATURE_LEVEL_HOLD } from "../../config/index.ts";
import { CONFIG_OPERATIONS } from "../../metadata/index.ts";
import type { ResourceOperation } from "../../ports.ts";
import { queueGroupError } from "./queue-group-rules.ts";
import type { Rights } from "./rights.ts";
import { failure, perItem } from "./rule.ts";

interface ConfigResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

/** Kafka's resource types for brokers, broker loggers and client metrics, which need a cluster permission. */
const OF_CLUSTER: readonly number[] = [4, 8, 16];
const TOPIC = 2;
const BROKER = 4;
const GROUP = 32;

const denied = ({ resourceType, resourceName }: ConfigResource, errorCode: number) => {
  return { ...failure(errorCode), resourceType, resourceName };
};

/** Rules for configuration requests. */
export const CONFIG_RULES = [
  perItem(describeConfigs, "resources", "results", { item: errorOf("describeConfigs"), denied }),
  perItem(alterConfigs, "resources", "responses", {
    item: (rights, resource) => alterError(rights, resource, true),
    denied,
  }),
  perItem(incrementalAlterConfigs, "resources", "responses", { item: incrementalError, denied }),
] as const;

/** Removing the hold on the feature level finalizes an upgrade, so it needs the permission of UpdateFeatures. */
function incrementalError(
  rights: Rights,
  resource: RequestOf<typeof incrementalAlterConfigs>["resources"][number],
): number {
  const { resourceType, resourceName, configs } = resource;
  const removals = configs.filter(({ name, configOperation }) => {
    return name === FEATURE_LEVEL_HOLD && CONFIG_OPERATIONS[configOperation] !== "set";
  });
  if (resourceType === BROKER && resourceName === "" && removals.length > 0) {
    const errorCode = rights.error("alter", "cluster");
    if (errorCode !== errorCodes.NONE || removals.length === configs.length) return errorCode;
  }
  return alterError(rights, resource, false);
}

function alterError(
  rights: Rights,
  resource: RequestOf<typeof alterConfigs>["resources"][number],
  replacesAll: boolean,
): number {
  const errorCode = errorOf("alterConfigs")(rights, resource);
  if (errorCode !== errorCodes.NONE || resource.resourceType !== GROUP) return errorCode;
  return queueGroupError(rights, resource.resourceName, resource.configs, replacesAll);
}

function errorOf(operation: ResourceOperation) {
  return (rights: Rights, { resourceType, resourceName }: ConfigResource): number => {
    if (resourceType === TOPIC) return rights.error(operation, "topic", resourceName);
    if (resourceType === GROUP) return rights.error(operation, "group", resourceName);
    // Other resource types have no configuration to protect.
    return OF_CLUSTER.includes(resourceType) ? rights.error(operation, "cluster") : errorCodes.NONE;
  };
}
