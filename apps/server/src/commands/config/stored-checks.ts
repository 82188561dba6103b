import { existsSync } from "node:fs";
import { join } from "node:path";
import { lastPointOf } from "@chronik/backup";
import { configurationRisks, EMPTY_IMAGE, findOpenedListener, storedImage } from "@chronik/broker/internal";
import { formatFinding } from "@chronik/client";
import type { Disk } from "@chronik/wal";
import type { NodeConfig } from "../../config/node-config.ts";
import { readClusterId } from "../../data-dir/meta-properties.ts";
import { upgradeWarnings } from "./upgrade-warnings.ts";

/**
 * Returns a problem if a listener has lost its authentication. Returns a warning for each setting that weakens the
 * guarantees or that the cluster overrules, and for a backup that the configuration turns off. The metadata in the data
 * directory supplies the dynamic settings, the nodes and the topics.
 */
export function checkAgainstMetadata(config: NodeConfig, disk: Disk): Record<"problems" | "warnings", string[]> {
  const { broker: options, nodeCount, dataDir, backup } = config;
  const warnings: string[] = [];
  let image = EMPTY_IMAGE;
  let clusterId: string | null = null;
  try {
    if (existsSync(join(dataDir, "raft"))) [image, clusterId] = [storedImage(disk, dataDir), readClusterId(dataDir)];
  } catch (error) {
    const skipped = "dynamic settings, topics and an earlier backup were not checked";
    warnings.push(`${skipped}, because the metadata in ${dataDir} cannot be read: ${(error as Error).message}`);
  }
  const abandonedPoint = backup === null && clusterId !== null ? lastPointOf(clusterId, image) : null;
  for (const finding of configurationRisks({ options, image, nodeCount, abandonedPoint })) {
    const { message, advice, commands } = formatFinding(finding, []);
    warnings.push(`${message}; ${advice}${commands.length > 0 ? `: ${commands.join("; ")}` : ""}`);
  }
  const opened = findOpenedListener(image, options);
  return { problems: opened === null ? [] : [opened], warnings: [...warnings, ...upgradeWarnings(config, image)] };
}
