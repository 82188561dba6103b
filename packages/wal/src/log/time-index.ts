import type { Disk } from "../ports.ts";
import { EntryFile } from "./entry-file.ts";
import type { FilePool } from "./file-pool.ts";

export const TIME_ENTRY_BYTES = 12;

export interface TimeEntry {
  /** The largest timestamp of the segment up to here, in milliseconds since the Unix epoch. */
  readonly timestamp: number;
  /** The last offset of the first batch that has it. */
  readonly lastOffset: number;
}

export const NO_TIME: TimeEntry = { timestamp: -1, lastOffset: -1 };

/**
 * Kafka's `.timeindex` file. Each entry has the largest timestamp so far (eight bytes) and the last offset of its
 * batch, relative to the segment base (four bytes). Both are big-endian and increasing.
 */
export class TimeIndex extends EntryFile {
  readonly #baseOffset: number;
  /** Cached timestamp of the last entry: −1 if there is none, null if not loaded. */
  #largest: number | null = null;

  constructor(files: { disk: Disk; pool: FilePool }, path: string, baseOffset: number) {
    super(files, path, TIME_ENTRY_BYTES);
    this.#baseOffset = baseOffset;
  }

  /** Appends the entry if its timestamp is larger than the last one. */
  appendLarger(entry: TimeEntry): void {
    this.#largest ??= this.last()?.timestamp ?? -1;
    if (entry.timestamp <= this.#largest) return;
    const at = this.extend();
    this.#largest = entry.timestamp;
    this.view.setBigInt64(at, int64(entry.timestamp));
    this.view.setInt32(at + 8, entry.lastOffset - this.#baseOffset);
  }

  /** Returns the last entry below `timestamp`. All batches up to it have smaller timestamps. */
  before(timestamp: number): TimeEntry | null {
    const bound = int64(timestamp);
    return this.#entry(this.firstWhere((view, at) => view.getBigInt64(at) >= bound) - 1);
  }

  last(): TimeEntry | null {
    return this.#entry(this.count - 1);
  }

  /** Removes the entries of batches that end at or beyond `offset`. */
  truncate(offset: number): void {
    const relative = offset - this.#baseOffset;
    this.#largest = null;
    this.keepFirst(this.firstWhere((view, at) => view.getInt32(at + 8) >= relative));
  }

  override clear(): void {
    this.#largest = null;
    super.clear();
  }

  #entry(entry: number): TimeEntry | null {
    if (entry < 0) return null;
    const at = this.at(entry);
    const { view } = this;
    return { timestamp: Number(view.getBigInt64(at)), lastOffset: this.#baseOffset + view.getInt32(at + 8) };
  }
}

/** Timestamps are rounded to doubles, so 2^63 represents the largest int64. */
function int64(timestamp: number): bigint {
  return timestamp >= 2 ** 63 ? 2n ** 63n - 1n : BigInt(timestamp);
}
