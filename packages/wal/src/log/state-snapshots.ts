import { isShortage } from "../errors.ts";
import { readFile } from "../file-io.ts";
import type { Disk, DiskFile } from "../ports.ts";
import { snapshotFileName, snapshotOffset } from "./kafka-files.ts";
import type { Done, StateSnapshot } from "./types.ts";

/** Number of recent checkpointed snapshots to keep, for short truncations. */
const RECENT_KEPT = 2;

/**
 * Snapshots of a log's `DerivedState`: one file each in the log directory, named by end offset.
 *
 * Invariants:
 * - A snapshot is trusted only up to the data known to be intact. After startup that is the checkpointed part
 *   (`RecoveringLog`), and later the log itself. A snapshot past that may describe batches that were truncated or never
 *   durable, and whose offsets were reused.
 * - A truncation therefore first removes the snapshots past it. The checkpoint that releases the truncation's frame
 *   syncs the directory. Until then, recovery repeats both steps.
 * - A captured snapshot is written later, unless the log was truncated below it in between, even if it has grown back.
 * - A snapshot is synced before a checkpoint covers it (KAFKA-9892). Those of failed checkpoints are past the last
 *   successful one.
 */
export class StateSnapshots {
  readonly #disk: Disk;
  readonly #directory: string;
  /** Ascending. */
  #offsets: number[];
  /** Captured, and not written yet. */
  #announced: number[] = [];

  constructor(disk: Disk, directory: string) {
    this.#disk = disk;
    this.#directory = directory;
    this.#offsets = disk
      .list(directory)
      .map(snapshotOffset)
      .filter((offset) => offset !== null);
  }

  /** End offsets of the snapshots, ascending. */
  get offsets(): readonly number[] {
    return this.#offsets;
  }

  path(endOffset: number): string {
    return `${this.#directory}/${snapshotFileName(endOffset)}`;
  }

  /** Reads a snapshot without validating it. */
  read(endOffset: number): StateSnapshot {
    return { endOffset, bytes: readFile(this.#disk, this.path(endOffset)) };
  }

  /** Registers a captured snapshot that will be written later. */
  announce(endOffset: number): void {
    this.#announced.push(endOffset);
  }

  /**
   * Writes and syncs an announced snapshot if it is still valid. The caller syncs the directory. On a full disk the
   * snapshot is skipped without an error.
   */
  write({ endOffset, bytes }: StateSnapshot, done: Done): void {
    if (!this.#announced.includes(endOffset)) return done(null);
    this.#announced = [];
    const path = this.path(endOffset);
    let file: DiskFile | null = null;
    const end: Done = (error) => {
      try {
        file?.close();
        if (error) throw error;
      } catch (cause) {
        try {
          this.remove(endOffset);
        } catch {
          // Report the original error. The state's owner rejects an incomplete snapshot.
        }
        return done(isShortage(cause) ? null : (cause as Error));
      }
      done(null);
    };
    try {
      // From here on a truncation removes it, whether or not it is written yet.
      this.#offsets = [...this.#offsets, endOffset].sort((left, right) => left - right);
      this.#disk.remove(path);
      file = this.#disk.open(path, "create");
      file.write([bytes], 0);
      file.datasync(end);
    } catch (error) {
      end(error as Error);
    }
  }

  remove(endOffset: number): void {
    this.#removeWhere((offset) => offset === endOffset);
  }

  /** Returns whether any snapshot was removed. */
  removeAbove(offset: number): boolean {
    return this.#removeWhere((endOffset) => endOffset > offset);
  }

  removeBelow(offset: number): boolean {
    return this.#removeWhere((endOffset) => endOffset < offset);
  }

  /**
   * Removes checkpointed snapshots, except the most recent ones and the latest up to the end of each sealed segment. A
   * truncation thus never has to replay more than one segment.
   */
  prune(coveredEndOffset: number, sealedEndOffsets: readonly number[]): boolean {
    const covered = this.#offsets.filter((offset) => offset <= coveredEndOffset);
    const kept = new Set(covered.slice(-RECENT_KEPT));
    for (const end of sealedEndOffsets) {
      const newest = covered.findLast((offset) => offset <= end);
      if (newest !== undefined) kept.add(newest);
    }
    return this.#removeWhere((offset) => offset <= coveredEndOffset && !kept.has(offset));
  }

  #removeWhere(removed: (endOffset: number) => boolean): boolean {
    const count = this.#offsets.length;
    for (const offset of this.#offsets) if (removed(offset)) this.#disk.remove(this.path(offset));
    this.#offsets = this.#offsets.filter((offset) => !removed(offset));
    this.#announced = this.#announced.filter((offset) => !removed(offset));
    return this.#offsets.length < count;
  }
}
