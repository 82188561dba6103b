import type { Done } from "./types.ts";

interface WrittenFile {
  readonly dirty: boolean;
  readonly syncable: boolean;
  datasync(done: Done): void;
}

/** Number of paced syncs per `fileBytesMax` written to the journal. */
const SYNCS_PER_FILE_MAX = 16;
/** Number of steps in which compaction writes `fileBytesMax`. */
const STEPS_PER_FILE_MAX = 8;

/**
 * Syncs files in the background as they are written, one file at a time, so that checkpoints have little to do.
 * Otherwise a checkpoint would occupy the disk with everything written since the last one, and delay journal groups and
 * writes to the same file.
 *
 * The syncs are paced by the journal: each time it has written a fixed amount, the file that has been dirty longest is
 * synced. Every journaled byte is also a dirty byte in some segment, so on average each sync writes that same amount,
 * however many files there are. A per-file threshold alone would make evenly loaded files come due together.
 *
 * Compaction uses the same queue and waits for each of its steps, so a journal write is behind at most one small
 * background sync.
 *
 * An error loses no data: the file reports it to the next checkpoint, and the journal retains the data until then.
 */
export class Writeback {
  readonly #fileBytesMax: number;
  /** The files to sync, in order, and the callers that wait for each. */
  readonly #due = new Map<WrittenFile, Done[]>();
  #running = false;
  /** The journal's written bytes at the last paced sync. */
  #pacedAtBytes = 0;

  /** @param fileBytesMax A file with this many unsynced bytes is synced out of turn. */
  constructor(fileBytesMax: number) {
    this.#fileBytesMax = fileBytesMax;
  }

  wrote(file: WrittenFile, unsyncedBytes: number): void {
    if (unsyncedBytes >= this.#fileBytesMax) this.add(file);
  }

  /** @param dirty The dirty files, oldest first. */
  pace(journalBytes: number, dirty: Iterable<WrittenFile>): void {
    if (this.#running || journalBytes - this.#pacedAtBytes < this.#fileBytesMax / SYNCS_PER_FILE_MAX) return;
    this.#pacedAtBytes = journalBytes;
    for (const file of dirty) if (file.syncable) return this.add(file);
  }

  /** Whether a background writer with this many unsynced bytes must wait for a sync before it writes more. */
  isStep(unsyncedBytes: number): boolean {
    return unsyncedBytes >= this.#fileBytesMax / STEPS_PER_FILE_MAX;
  }

  /** Queues a file for a sync, regardless of its unsynced size. `done` may be called synchronously. */
  add(file: WrittenFile, done?: Done): void {
    const waiters = this.#due.getOrInsert(file, []);
    if (done !== undefined) waiters.push(done);
    if (!this.#running) this.#next();
  }

  #next(): void {
    for (const [file, waiters] of this.#due) {
      this.#due.delete(file);
      // Skip files that were closed or synced since they were queued.
      if (!file.dirty) {
        for (const done of waiters) done(null);
        continue;
      }
      this.#running = true;
      file.datasync((error) => {
        for (const done of waiters) done(error);
        this.#running = false;
        this.#next();
      });
      return;
    }
  }
}
