import { LOG_LEVELS, PORT_MAX, parseTime } from "@chronik/common";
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
  if (dataDir !== undefined && options.from !== undefined)
    throw invalid("from cannot be combined with dataDir; to fill a directory, run chronik restore or chronik mirror");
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

/**
 * Returns a time in milliseconds since the epoch.
 *
 * @param forms The first of the accepted forms, for the message.
 * @throws ControlError that describes the expected value.
 */
export function timeOf(option: string, value: Date | number | string, forms = "a Date"): number {
  const parsed = typeof value === "string" ? parseTime(value) : null;
  if (parsed?.ok === false) throw invalid(`${option} is ${formatValue(value)}: ${parsed.problem}`);
  // A test runner's `Date` may come from another realm.
  const timeMs = parsed?.value ?? (typeof value === "number" ? value : (value as Date | null)?.getTime?.());
  if (timeMs !== undefined && !Number.isNaN(new Date(timeMs).getTime())) return timeMs;
  const expected = `${forms}, milliseconds since the epoch or an ISO 8601 time`;
  throw invalid(`${option} must be ${expected}, not ${formatValue(value)}`);
}

const emitted = new Set<string>();

/** Emits a Node.js process warning once, regardless of how many nodes it applies to. */
export function warnOnce(message: string): void {
  if (emitted.has(message)) return;
  emitted.add(message);
  process.emitWarning(message, "ChronikWarning");
}
