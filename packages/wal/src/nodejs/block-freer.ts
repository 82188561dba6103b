import { close, fstatSync, ftruncate, lstatSync, openSync, rmSync, unlinkSync } from "node:fs";
import { performance } from "node:perf_hooks";
import { closeFile, isHarmlessAtClose } from "./close-file.ts";

/** Files of at least this size are freed in the background. See {@link BlockFreer}. */
const LARGE_FILE_BYTES = 4 * 1024 * 1024;
/** Bytes freed per step, which takes about 3 ms. */
const STEP_BYTES = 8 * 1024 * 1024;
/** With more files than this in the queue, there are no pauses between steps. */
const PAUSING_FILES_MAX = 16;
/** Maximum descriptors of removed files queued for closing. Any more are closed synchronously. */
const REMOVED_FILES_MAX = 64;

/**
 * Frees the blocks and cached pages of unlinked files on the thread pool, and then closes them. The last close would
 * free them all at once, which occupies the disk for about 0.3 ms per megabyte and stalls the journal. A file is
 * therefore truncated in steps, and each step is followed by a pause of the same length.
 *
 * Runs one call at a time, because the pool is small and the journal needs a thread for its writes.
 */
class BlockFreer {
  readonly #waiting: { readonly fd: number; sizeBytes: number }[] = [];

  /** @param sizeBytes Zero unless the file may be truncated: it is open for writing and has no name left. */
  close(fd: number, sizeBytes = 0): void {
    if (this.#waiting.length >= REMOVED_FILES_MAX) return closeFile(fd);
    if (this.#waiting.push({ fd, sizeBytes }) === 1) this.#step();
  }

  #step(): void {
    const file = this.#waiting[0];
    if (file === undefined) return;
    if (file.sizeBytes <= STEP_BYTES) return this.#close(file.fd);
    file.sizeBytes -= STEP_BYTES;
    const beganMs = performance.now();
    ftruncate(file.fd, file.sizeBytes, (error) => {
      // Closing the file frees the rest.
      if (error !== null) this.#close(file.fd);
      else if (this.#waiting.length > PAUSING_FILES_MAX) this.#step();
      else setTimeout(() => this.#step(), performance.now() - beganMs).unref();
    });
  }

  #close(fd: number): void {
    close(fd, (error) => {
      // Any other error is a bug, since nothing else has this descriptor.
      if (error && !isHarmlessAtClose(error)) throw error;
      this.#waiting.shift();
      this.#step();
    });
  }
}

export const blockFreer = new BlockFreer();

/** Removes a file, or a directory recursively. The blocks of a large file are freed in the background. */
export function remove(path: string): void {
  const fd = openedIfLarge(path);
  if (fd === undefined) return rmSync(path, { recursive: true, force: true });
  let sizeBytes = 0;
  try {
    unlinkSync(path);
    // Another hard link, such as a backup or Kafka's copy after an import, must keep its contents.
    const { nlink, size } = fstatSync(fd);
    if (nlink === 0) sizeBytes = size;
  } finally {
    blockFreer.close(fd, sizeBytes);
  }
}

/** Opens the path if it is a large file. Returns undefined otherwise, or if it cannot be opened for writing. */
function openedIfLarge(path: string): number | undefined {
  const status = lstatSync(path, { throwIfNoEntry: false });
  if (!status?.isFile() || status.size < LARGE_FILE_BYTES) return undefined;
  try {
    return openSync(path, "r+");
  } catch {
    // The file is removed in one step, which reports any error that prevents its removal.
    return undefined;
  }
}
