import { isDataLoss } from "../errors.ts";
import type { Disk, DiskFile } from "../ports.ts";

/** The unit in which the kernel reads a file. */
const BLOCK_BYTES = 4096;

/** Opens a file for reading. Blocks that the disk cannot read are returned as zeros, and so count as corrupt. */
export function openSalvaging(disk: Disk, path: string): DiskFile {
  const file = disk.open(path, "read");
  const read = (target: Uint8Array, position: number): number => {
    try {
      return file.read(target, position);
    } catch (error) {
      if (!isDataLoss(error)) throw error;
    }
    const firstBytes = BLOCK_BYTES - (position % BLOCK_BYTES);
    if (target.length <= firstBytes) return target.fill(0).length;
    let count = read(target.subarray(0, firstBytes), position);
    for (let at = firstBytes; at < target.length; at += BLOCK_BYTES) {
      count += read(target.subarray(at, at + BLOCK_BYTES), position + at);
    }
    return count;
  };
  const readOnly = (): never => {
    throw new Error(`${path} is open for reading`);
  };
  const writes = { write: readOnly, datasync: readOnly, datasyncNow: readOnly, truncate: readOnly };
  return { ...writes, read, size: () => file.size(), close: () => file.close() };
}
