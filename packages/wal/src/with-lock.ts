import type { Disk } from "./ports.ts";

/**
 * Runs synchronous work on a closed WAL directory, and keeps others from opening it meanwhile.
 *
 * @throws WalError `folderInUse` if the directory is open.
 */
export function withLock<Result>(disk: Disk, directory: string, work: () => Result): Result {
  const lock = disk.lock?.(directory);
  try {
    return work();
  } finally {
    lock?.release();
  }
}
