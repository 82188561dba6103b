/**
 * The resource type BROKER_LOGGER (KIP-412). A node has one logger, which has the name of Kafka's root logger. As in
 * Kafka, a change applies only to the node that receives it, and is not stored.
 */
import { errorCodes } from "@chronik/kafka-protocol";
import { type DescribedConfig, describeLogger } from "../../../config/index.ts";
import type { CommandResult } from "../../../metadata/index.ts";
import type { LogLevel } from "../../../monitoring-ports.ts";
import type { Services } from "../../../requests/index.ts";
import { otherNode } from "./alter-node.ts";
import type { ResourceChanges } from "./resource-changes.ts";

const ROOT = "root";
/** Kafka's level names. Chronik logs nothing below `debug` or above `error`. */
const LEVELS: ReadonlyMap<string, LogLevel> = new Map([
  ["TRACE", "debug"],
  ["DEBUG", "debug"],
  ["INFO", "info"],
  ["WARN", "warn"],
  ["ERROR", "error"],
  ["FATAL", "error"],
]);

export function describeLoggers(services: Services, resourceName: string): DescribedConfig[] | CommandResult {
  const { logLevel } = services.ports;
  const loggers = logLevel === undefined ? [] : [describeLogger(ROOT, logLevel.get().toUpperCase())];
  return checkNode(services, resourceName) ?? loggers;
}

export function alterLoggers(
  services: Services,
  { resourceName, changes, replace }: ResourceChanges,
  validateOnly: boolean,
): CommandResult {
  const { logLevel } = services.ports;
  const misdirected = checkNode(services, resourceName);
  if (misdirected !== null) return misdirected;
  if (replace) return invalidRequest("AlterConfigs cannot change a log level; use IncrementalAlterConfigs");
  if (logLevel === undefined)
    return invalidConfig("this node uses the logger of its application, which sets the level");
  let level: LogLevel | undefined;
  for (const { name, operation, value } of changes) {
    if (name !== ROOT) return invalidConfig(`logger ${name} does not exist; the only logger is ${ROOT}`);
    if (operation !== "set")
      return invalidRequest(`the level of the ${ROOT} logger can only be set, as in ${ROOT}=INFO`);
    level = LEVELS.get(value!.toUpperCase());
    if (level === undefined) {
      return invalidConfig(`unknown log level ${value}; use one of ${[...LEVELS.keys()].join(", ")}`);
    }
  }
  if (level !== undefined && !validateOnly) logLevel.set(level);
  return { error: errorCodes.NONE, message: null };
}

function checkNode({ config }: Services, resourceName: string): CommandResult | null {
  const { nodeId } = config.options;
  if (resourceName === "") return invalidRequest("each node has its own log level; name a node id");
  return resourceName === String(nodeId) ? null : otherNode(nodeId, resourceName);
}

function invalidRequest(message: string): CommandResult {
  return { error: errorCodes.INVALID_REQUEST, message };
}

function invalidConfig(message: string): CommandResult {
  return { error: errorCodes.INVALID_CONFIG, message };
}
