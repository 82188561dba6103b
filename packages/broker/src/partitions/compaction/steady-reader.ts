import type { PartitionLog, ReadRange } from "@chronik/wal";

/** Size of one read-ahead. */
const AHEAD_BYTES = 1024 * 1024;

/**
 * Reads a log sequentially in small pieces. Data that may not be cached is first prefetched into the page cache on
 * another thread, in large chunks, so the event loop never blocks on the disk.
 */
export class SteadyReader {
  readonly #log: Pick<PartitionLog, "isRecent" | "read" | "readAhead">;
  /** Read ahead, and not read yet. */
  #aheadBytes = 0;

  constructor(log: Pick<PartitionLog, "isRecent" | "read" | "readAhead">) {
    this.#log = log;
  }

  /**
   * Returns null if the data must be prefetched. `resume` is then called once, when the same read will not block.
   * Propagates errors of the log.
   */
  read(range: ReadRange, resume: (error: null) => void): Uint8Array | null {
    if (this.#aheadBytes <= 0 && !this.#log.isRecent(range.offset)) {
      SIMULATION: globalThis.chronikSometimes?.("compaction waits for the disk");
      this.#log.readAhead({ ...range, bytesMax: AHEAD_BYTES }, (part) => {
        this.#aheadBytes = part?.bytes.length || 1;
        resume(null);
      });
      return null;
    }
    const bytes = this.#log.read(range);
    this.#aheadBytes -= bytes.length;
    return bytes;
  }
}
