import fs from "node:fs";
import type { DiskVolume } from "../ports.ts";

/** Returns the size and the free space of the file system that holds a directory. */
export function readVolume(directory: string): DiskVolume {
  const { blocks, bavail, frsize, bsize } = fs.statfsSync(directory);
  // Linux counts blocks in `frsize`. Its `bsize` is the preferred size of a transfer, 256 times as large on virtiofs.
  const blockBytes = process.platform === "linux" ? frsize : bsize;
  return { totalBytes: blocks * blockBytes, usableBytes: bavail * blockBytes };
}
