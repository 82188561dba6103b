import { accessSync, constants, copyFileSync, linkSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { systemErrorCode } from "@chronik/common";

/** Error codes meaning that an operation is unsupported, crosses file systems or is not permitted. */
const UNSUPPORTED_CODES = new Set([
  "EXDEV",
  "EPERM",
  "EACCES",
  "EMLINK",
  "ENOTSUP",
  "EOPNOTSUPP",
  "ENOSYS",
  "EINVAL",
  "ENOTTY",
  "EBADF",
]);

/**
 * Transfers Kafka's files into the data directory without modifying the originals. Prefers a reflink (copy-on-write
 * clone), then a hard link for files that will never be written again, and otherwise copies.
 */
export class FilePlacer {
  /** Bytes that use no additional disk space. */
  sharedBytes = 0;
  copiedBytes = 0;
  /** Whether the file system supports reflinks. */
  readonly clones: boolean;
  #links: boolean;

  /** @param directory The data directory, in which reflink support is probed. */
  constructor(directory: string, { links }: { readonly links: boolean }) {
    this.#links = links;
    this.clones = canClone(directory);
  }

  /**
   * @param mayShare Whether neither Kafka nor the node will write to or truncate the file.
   * @param sizeBytes Length of the prefix to keep.
   */
  place(from: string, to: string, { mayShare, sizeBytes }: { mayShare: boolean; sizeBytes: number }): void {
    const isWhole = statSync(from).size === sizeBytes;
    if (!this.clones && this.#links && mayShare && isWhole && this.#link(from, to)) {
      this.sharedBytes += sizeBytes;
    } else {
      copyFileSync(from, to, constants.COPYFILE_EXCL | constants.COPYFILE_FICLONE);
      if (this.clones) this.sharedBytes += sizeBytes;
      else this.copiedBytes += sizeBytes;
    }
    if (!isWhole) truncateSync(to, sizeBytes);
  }

  #link(from: string, to: string): boolean {
    try {
      // The node opens segments for writing even if it only reads them.
      accessSync(from, constants.W_OK);
      linkSync(from, to);
      return true;
    } catch (error) {
      if (!UNSUPPORTED_CODES.has(systemErrorCode(error) ?? "")) throw error;
      this.#links = false;
      return false;
    }
  }
}

function canClone(directory: string): boolean {
  const from = join(directory, "clone.from");
  const to = join(directory, "clone.to");
  try {
    writeFileSync(from, "x");
    copyFileSync(from, to, constants.COPYFILE_FICLONE_FORCE);
    return true;
  } catch (error) {
    if (!UNSUPPORTED_CODES.has(systemErrorCode(error) ?? "")) throw error;
    return false;
  } finally {
    for (const path of [from, to]) rmSync(path, { force: true });
  }
}
