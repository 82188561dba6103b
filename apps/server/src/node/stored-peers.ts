import { storedNodes } from "@chronik/broker/recovery";
import type { Disk } from "@chronik/wal";

/** Whether the metadata in a data directory names other nodes. False if it is unreadable: recovery reports why. */
export function hasStoredPeers(disk: Disk, dataDir: string, nodeId: number): boolean {
  try {
    return storedNodes(disk, dataDir).some((node) => node !== nodeId);
  } catch {
    return false;
  }
}
