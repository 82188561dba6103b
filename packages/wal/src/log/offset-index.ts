import type { Disk } from "../ports.ts";
import { EntryFile } from "./entry-file.ts";
import type { FilePool } from "./file-pool.ts";

export const OFFSET_ENTRY_BYTES = 8;

/**
 * Kafka's `.index` file. About every 4 KiB it has an entry with a batch's last offset, relative to the segment base,
 * and the batch's position. Both are four bytes, big-endian.
 */
export class OffsetIndex extends EntryFile {
  readonly #baseOffset: number;

  constructor(files: { disk: Disk; pool: FilePool }, path: string, baseOffset: number) {
    super(files, path, OFFSET_ENTRY_BYTES);
    this.#baseOffset = baseOffset;
  }

  append(lastOffset: number, position: number): void {
    const at = this.extend();
    this.view.setInt32(at, lastOffset - this.#baseOffset);
    this.view.setInt32(at + 4, position);
  }

  /** Returns the last entry whose batch ends at or before `offset`, as a starting point for a scan. */
  lookup(offset: number): { lastOffset: number; position: number } | null {
    const relative = offset - this.#baseOffset;
    return this.#entry(this.firstWhere((view, at) => view.getInt32(at) > relative) - 1);
  }

  /** The last entry whose batch starts at or before `position`. */
  before(position: number): { lastOffset: number; position: number } | null {
    return this.#entry(this.firstWhere((view, at) => view.getInt32(at + 4) > position) - 1);
  }

  last(): { lastOffset: number; position: number } | null {
    return this.#entry(this.count - 1);
  }

  /** Removes the entries of batches at and beyond `position`. */
  truncate(position: number): void {
    this.keepFirst(this.firstWhere((view, at) => view.getInt32(at + 4) >= position));
  }

  #entry(entry: number): { lastOffset: number; position: number } | null {
    if (entry < 0) return null;
    const at = this.at(entry);
    const { view } = this;
    return { lastOffset: this.#baseOffset + view.getInt32(at), position: view.getInt32(at + 4) };
  }
}
