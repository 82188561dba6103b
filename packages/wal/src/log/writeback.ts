import type { Done } from "./types.ts";

interface WrittenFile {
  readonly dirty: boolean;
  datasync(done: Done): void;
}

/**
 * Syncs files in the background as they are written, one slice and one file at a time, so that checkpoints have little
 * to do. Otherwise a checkpoint would occupy the disk with everything written since the last one, and delay journal
 * groups and writes to the same file.
 *
 * An error loses no data: the file reports it to the next checkpoint, and the journal retains the data until then.
 */
export class Writeback {
  readonly #sliceBytes: number;
  readonly #due = new Set<WrittenFile>();
  #running = false;

  /** @param sliceBytes A file is synced once it has this many unsynced bytes. */
  constructor(sliceBytes: number) {
    this.#sliceBytes = sliceBytes;
  }

  wrote(file: WrittenFile, unsyncedBytes: number): void {
    if (unsyncedBytes >= this.#sliceBytes) this.add(file);
  }

  /** Queues a file for a sync, regardless of its unsynced size. */
  add(file: WrittenFile): void {
    this.#due.add(file);
    if (!this.#running) this.#next();
  }

  #next(): void {
    for (const file of this.#due) {
      this.#due.delete(file);
      // Skip files that were closed or synced since they were queued.
      if (!file.dirty) continue;
      this.#running = true;
      file.datasync(() => {
        this.#running = false;
        this.#next();
      });
      return;
    }
  }
}
