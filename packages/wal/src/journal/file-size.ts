import type { Disk } from "../ports.ts";
import type { JournalOptions } from "./options.ts";

/** Once this many files are full and unreleased, each new file doubles in size. */
const FILLED_FILES_MANY = 2;

/** How much disk space is available for journal files. */
export type DiskSpace =
  /** Files can be created on demand. */
  | "plenty"
  /**
   * The next file gets the full size while that is possible, to hold appends accepted before the disk is found full.
   */
  | "some"
  /**
   * The journal accepts only what fits its existing files. Data already accepted needs the remaining space. On a
   * completely full disk nothing could be deleted, since deletions go through the journal.
   */
  | "little";

export interface FileNeed {
  /** Size of the active file. */
  readonly activeBytes: number;
  /** Number of full files that are still needed. */
  readonly filledFiles: number;
  /** Space that the pending group needs in the next file. */
  readonly spaceBytes: number;
  readonly diskSpace: DiskSpace;
}

/**
 * Returns the size of the next journal file. Files start small and grow if they fill up between two releases, so an
 * idle journal uses little space and a busy one rarely waits for a file.
 */
export function nextFileBytes(
  { activeBytes, filledFiles, spaceBytes, diskSpace }: FileNeed,
  { fileBytes, firstFileBytes, nextFileBytesMin }: JournalOptions,
): number {
  if (diskSpace === "some") return fileBytes;
  let sizeBytes = diskSpace === "little" ? firstFileBytes : Math.max(nextFileBytesMin, activeBytes);
  if (filledFiles >= FILLED_FILES_MANY && diskSpace === "plenty") sizeBytes *= 2;
  while (sizeBytes < spaceBytes) sizeBytes *= 2;
  return Math.min(fileBytes, sizeBytes);
}

/** Space for this many full-size files holds all pending appends, in both the journal and the logs. */
const PLENTY_FILES = 8;
/** On a disk that barely fits one full-size file, this fraction is kept free. */
const SMALL_DISK_FILES = 1.25;
const SMALL_DISK_FREE_MIN = 1 / 4;

export function diskSpaceOf(
  disk: Disk,
  directory: string,
  { fileBytes }: Pick<JournalOptions, "fileBytes">,
): DiskSpace {
  const volume = disk.volume?.(directory);
  if (volume === undefined) return "plenty";
  const { totalBytes, usableBytes } = volume;
  if (totalBytes < SMALL_DISK_FILES * fileBytes) {
    return usableBytes < totalBytes * SMALL_DISK_FREE_MIN ? "little" : "plenty";
  }
  if (usableBytes < fileBytes) return "little";
  return usableBytes < PLENTY_FILES * fileBytes ? "some" : "plenty";
}

export function totalBytes(files: readonly { readonly sizeBytes: number }[]): number {
  return files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
}
