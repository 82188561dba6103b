import { existsSync } from "node:fs";
import { join } from "node:path";
import { expectedAcls, storedImage } from "@chronik/broker/internal";
import type { Disk } from "@chronik/wal";
import type { NodeConfig } from "../config/node-config.ts";

/**
 * Adds the authorization that a node without an authorizer of its own inherits from its stored metadata, as after an
 * import or a restore, so that its other ports are secured as if its configuration had it.
 */
export function withInheritedAcls(config: NodeConfig, disk: Disk): NodeConfig {
  const { broker, dataDir } = config;
  if (broker.acls !== undefined || !existsSync(join(dataDir, "raft"))) return config;
  try {
    return { ...config, inheritedAcls: expectedAcls(storedImage(disk, dataDir), broker) };
  } catch {
    // The recovery reports why the metadata is unreadable, before any port opens to clients or nodes.
    return config;
  }
}
