import type { JournaledLog } from "../log/journaled-log.ts";
import type { Segment } from "../log/segment.ts";
import { copyOpenFile } from "../move.ts";
import { parentOf } from "../paths.ts";
import { makeDurableDirectory } from "../sync-directory.ts";

/**
 * Writes a segment file again that was deleted while it is open. Its bytes exist only until it is closed, and appends
 * to it would not survive a restart. The copy is synchronous, so that no append can come between.
 *
 * @returns False if the file exists, or is closed and therefore lost.
 * @throws The disk's error. The file is then still missing.
 */
export function restoreDeleted(log: JournaledLog, segment: Segment): boolean {
  const { disk } = log.home.context;
  const { file } = segment;
  if (!file.isOpen || disk.exists(file.path)) return false;
  const directory = parentOf(file.path);
  makeDurableDirectory(disk, directory);
  // The file may have been deleted because the disk is almost full. Its space is freed only when it is closed.
  const usableBytes = disk.volume?.(directory).usableBytes ?? Number.POSITIVE_INFINITY;
  if (usableBytes < 2 * segment.sizeBytes) throw new Error("the disk has too little free space");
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

/** Applies {@link restoreDeleted} to every segment of a log that is in service. Returns the restored files. */
export function restoreAllDeleted(log: JournaledLog): string[] {
  const segments = (log.state === "online" ? log.store?.openSegments : null) ?? [];
  return segments.filter((segment) => restoreDeleted(log, segment)).map(({ file }) => file.path);
}
