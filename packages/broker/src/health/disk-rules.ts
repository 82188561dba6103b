import type { NodeId } from "@chronik/raft-core";
import { createFinding, type Finding } from "../finding.ts";

/**
 * Clients derive both findings from DescribeLogDirs too, and drop a duplicate by its message. Only the node knows of
 * writes that fail although the data directory has free space.
 */
export interface DiskState {
  /** Whether the node rejects records because a write found no space. */
  isFull(): boolean;
  /** Throws if the data directory's file system cannot be queried. */
  readVolume(): unknown;
}

export function* checkDisk(self: NodeId, disk: DiskState): Iterable<Finding> {
  if (disk.isFull()) {
    yield createFinding("fullDisk", {
      isLocal: true,
      message: `the disk of node ${self} is full`,
      advice: "free space for its data directory and its journal, or raise their disk quota; writes then resume",
    });
  }
  try {
    disk.readVolume();
  } catch (error) {
    yield createFinding("failedDirectory", {
      isLocal: true,
      message: `node ${self} cannot read a data directory`,
      advice: `check its disk and its mount: ${(error as Error).message}`,
    });
  }
}
