import { LOG_LEVELS, PORT_MAX } from "@chronik/common";
import { requireNode } from "@chronik/diagnostics";
import { formatValue, invalid } from "./controls/control-error.ts";
import { expectOptions } from "./controls/known-options.ts";
import type { ClusterOptions, NodeOptions } from "./types.ts";

/**
 * Validates the options for untyped callers.
 *
 * @throws ControlError that describes the expected value.
 */
export function expectStartOptions(
  caller: "startNode()" | "startCluster()",
  options: NodeOptions | ClusterOptions,
): void {
  requireNode(process.versions);
  expectOptions(caller, options);
  const { logger, configs, httpControls = false, schemaRegistry = false } = options;
  const { dataDir } = options;
  if (logger !== undefined && LOG_LEVELS.some((level) => typeof logger?.[level] !== "function"))
    throw invalid(`logger must have the methods ${LOG_LEVELS.join(", ")}, like console; got ${formatValue(logger)}`);
  if (dataDir !== undefined && (typeof dataDir !== "string" || dataDir === ""))
    throw invalid(`dataDir must be the path of a directory, not ${formatValue(dataDir)}`);
  if (dataDir !== undefined && "from" in options && options.from !== undefined)
    throw invalid("from cannot be combined with dataDir; to restore into a directory, run chronik restore");
  if (typeof httpControls !== "boolean")
    throw invalid(`httpControls must be true or false, not ${formatValue(httpControls)}`);
  if (typeof schemaRegistry !== "boolean")
    throw invalid(`schemaRegistry must be true or false, not ${formatValue(schemaRegistry)}`);
  const port = "port" in options ? (options.port ?? 0) : 0;
  // A numeric string, as from an environment variable, is also accepted.
  if (!/^\d+$/.test(String(port)) || Number(port) > PORT_MAX)
    throw invalid(`port must be an integer from 0 to ${PORT_MAX}, not ${formatValue(port)}`);
  if (configs !== undefined && (typeof configs !== "object" || configs === null || Array.isArray(configs)))
    throw invalid(`configs must be an object, like { "num.partitions": 3 }; not ${formatValue(configs)}`);
}

const emitted = new Set<string>();

/** Emits a Node.js process warning once, regardless of how many nodes it applies to. */
export function warnOnce(message: string): void {
  if (emitted.has(message)) return;
  emitted.add(message);
  process.emitWarning(message, "ChronikWarning");
}
