import { storedNodes } from "@chronik/broker/recovery";
import type { Disk } from "@chronik/wal";
import type { NodeConfig } from "../config/node-config.ts";

/** Whether the metadata in a data directory names other nodes. False if it is unreadable: recovery reports why. */
export function hasStoredPeers(disk: Disk, dataDir: string, nodeId: number): boolean {
  try {
    return storedNodes(disk, dataDir).some((node) => node !== nodeId);
  } catch {
    return false;
  }
}

/** Whether neither the configuration nor the data directory names another node. */
export function isOnlyNode({ voters, broker, dataDir, nodeId }: NodeConfig, disk: Disk): boolean {
  return voters.size === 1 && broker.peering.bootstrapServers.length === 0 && !hasStoredPeers(disk, dataDir, nodeId);
}
