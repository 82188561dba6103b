import { rethrowViolation } from "../errors.ts";
import type { JournaledLog } from "../log/journaled-log.ts";
import type { Segment } from "../log/segment.ts";
import { copyOpenFile } from "../move.ts";
import { parentOf } from "../paths.ts";
import type { EventLog } from "../ports.ts";
import { makeDurableDirectory } from "../sync-directory.ts";

/**
 * Writes a segment file again that was deleted while it is open. Its bytes exist only until it is closed, and appends
 * to it would not survive a restart. The copy is synchronous, so that no append can come between.
 *
 * A file that was replaced by another one is not restored. The log keeps appending to the old file, so after the next
 * start only other replicas have those records.
 *
 * @param spareBytes Free space that must remain after the copy.
 * @returns False if the file exists, or is closed and therefore lost.
 * @throws The disk's error. The file is then still missing.
 */
export function restoreDeleted(log: JournaledLog, segment: Segment, spareBytes = segment.sizeBytes): boolean {
  const { disk } = log.home.context;
  const { file } = segment;
  if (!file.isOpen || disk.exists(file.path)) return false;
  const directory = parentOf(file.path);
  makeDurableDirectory(disk, directory);
  // The file may have been deleted because the disk is almost full. Its space is freed only when it is closed.
  const usableBytes = disk.volume?.(directory).usableBytes ?? Number.POSITIVE_INFINITY;
  if (usableBytes < segment.sizeBytes + spareBytes) throw new Error("the disk has too little free space");
  copyOpenFile(disk, { file: file.handle, position: 0 }, file.path);
  try {
    disk.syncFolderNow(directory);
  } catch (error) {
    disk.remove(file.path);
    throw error;
  }
  // The copy is durable and has all buffered bytes. The next access opens it.
  segment.truncations++;
  file.close();
  return true;
}

/** Restores the open segments of a log whose whole directory was deleted, even if the log has already failed. */
export function restoreDeletedDirectory(log: JournaledLog, report: EventLog): void {
  if (!log.deleted && !log.home.context.disk.exists(log.home.directory)) restoreAllDeleted(log, report);
}

/** Restores the deleted segments of a log that are open. This may be the last chance, so it may fill the disk. */
export function restoreAllDeleted(log: JournaledLog, report: EventLog): void {
  for (const segment of log.store?.openSegments ?? []) {
    const { path: file } = segment.file;
    try {
      if (restoreDeleted(log, segment, 0)) report("warn", "restored a segment that was deleted", { file });
    } catch (error) {
      rethrowViolation(error);
      const fields = { partition: `${log.topic}-${log.partition}`, file, error: (error as Error).message };
      report("error", "cannot restore a deleted segment; its records are lost on this node", fields);
    }
  }
}
