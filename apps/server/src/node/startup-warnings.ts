import type { Logger } from "@chronik/broker";
import { unprotectedPeerPortWarning } from "@chronik/security";
import type { NodeConfig } from "../config/node-config.ts";
import { memoryWarning } from "./memory-warning.ts";
import { type OpenFiles, warnOfLowFileLimit } from "./open-files.ts";

export interface StartupFacts {
  readonly config: NodeConfig;
  /** The port of the controller listener, or null if the node connects to its peers inside the process. */
  readonly peerPort: number | null;
  readonly files: OpenFiles;
}

/**
 * Logs the warnings about a configuration and its machine that do not come from parsing a setting or loading a store.
 * Both a starting node and `chronik config check` call this, so it must not open a port or write a file.
 */
export function logStartupWarnings({ config, peerPort, files }: StartupFacts, logger: Pick<Logger, "warn">): void {
  const unprotected = peerPort === null ? null : unprotectedPeerPortWarning(config, peerPort);
  if (unprotected !== null) logger.warn(unprotected);
  warnOfLowFileLimit(files, { partitions: 0, connectionsMax: configuredConnectionsMax(config) }, logger);
  const lowMemory = memoryWarning(config);
  if (lowMemory !== null) logger.warn(lowMemory);
}

/** Warns if the partitions of a node exceed its share of the open file limit. */
export function warnOfTooManyPartitions(
  { config, files }: Pick<StartupFacts, "config" | "files">,
  partitions: number,
  logger: Logger,
): void {
  // A limit that is too low regardless of the partitions is among the startup warnings.
  if (partitions <= files.partitionFiles) return;
  warnOfLowFileLimit(files, { partitions, connectionsMax: configuredConnectionsMax(config) }, logger);
}

/** Returns `max.connections`, or null if it is not set. */
function configuredConnectionsMax({ broker, connectionsMax }: NodeConfig): number | null {
  return broker.nodeConfigs.get("max.connections")?.source === "static" ? connectionsMax : null;
}
