import { segmentFileName } from "../log/kafka-files.ts";
import { OFFSET_ENTRY_BYTES } from "../log/offset-index.ts";
import { TIME_ENTRY_BYTES } from "../log/time-index.ts";
import type { BatchFrame } from "../ports.ts";

type ReadFile = (path: string) => Uint8Array | null;

/** An invalid index entry. `position` is the entry's position in the index file. */
export interface IndexMismatch {
  readonly file: string;
  readonly position: number;
  readonly reason: string;
}

/**
 * Checks a segment's two indexes against its batches, which the caller supplies in order. Reports the first invalid
 * entry of each index. Missing entries are allowed, since the writing process buffers the latest ones in memory.
 */
export class IndexCheck {
  readonly #offsets: Entries;
  readonly #times: Entries;
  readonly #baseOffset: number;

  /** @param read Returns the contents of an index file, or null if it does not exist. */
  constructor(read: ReadFile, segment: { readonly directory: string; readonly baseOffset: number }) {
    const { directory, baseOffset } = segment;
    this.#baseOffset = baseOffset;
    this.#offsets = new Entries(read, `${directory}/${segmentFileName(baseOffset, "index")}`, OFFSET_ENTRY_BYTES);
    this.#times = new Entries(read, `${directory}/${segmentFileName(baseOffset, "timeindex")}`, TIME_ENTRY_BYTES);
  }

  /** Null if the file does not exist. */
  get offsetEntries(): number | null {
    return this.#offsets.count;
  }

  /** Null if the file does not exist. */
  get timeEntries(): number | null {
    return this.#times.count;
  }

  batch(position: number, { lastOffset, maxTimestamp }: BatchFrame): void {
    const relative = lastOffset - this.#baseOffset;
    const offsets = this.#offsets;
    for (let at = offsets.next(); at !== null && offsets.view.getInt32(at + 4) <= position; at = offsets.next()) {
      const indexed = offsets.view.getInt32(at + 4);
      const offset = this.#baseOffset + offsets.view.getInt32(at);
      if (indexed < position) offsets.wrong(at, `the entry points at byte ${indexed}, where no batch starts`);
      else if (offset !== lastOffset)
        offsets.wrong(
          at,
          `the entry claims that the batch at byte ${indexed} ends with offset ${offset}, but ` +
            `it ends with ${lastOffset}`,
        );
      offsets.advance();
    }
    const times = this.#times;
    for (let at = times.next(); at !== null && times.view.getInt32(at + 8) <= relative; at = times.next()) {
      const offset = this.#baseOffset + times.view.getInt32(at + 8);
      const timestamp = times.view.getBigInt64(at);
      if (offset !== lastOffset) times.wrong(at, `the entry refers to offset ${offset}, but no batch ends there`);
      else if (Number(timestamp) !== maxTimestamp)
        times.wrong(
          at,
          `the entry claims that the batch ending at offset ${offset} has timestamp ${timestamp}, ` +
            `but it has ${maxTimestamp}`,
        );
      times.advance();
    }
  }

  /** @param whole Whether all batches were supplied, in which case any remaining entries are invalid. */
  finish(whole: boolean): readonly IndexMismatch[] {
    const found: IndexMismatch[] = [];
    for (const entries of [this.#offsets, this.#times]) {
      const left = entries.next();
      if (whole && left !== null) entries.wrong(left, "the entry points beyond the end of the segment");
      if (entries.mismatch) found.push(entries.mismatch);
    }
    return found;
  }
}

/** A cursor over the entries of one index file. */
class Entries {
  readonly count: number | null;
  readonly view: DataView;
  readonly #file: string;
  readonly #entryBytes: number;
  mismatch: IndexMismatch | null = null;
  #entry = 0;

  constructor(read: ReadFile, file: string, entryBytes: number) {
    const bytes = read(file);
    this.#file = file;
    this.#entryBytes = entryBytes;
    this.view = new DataView(bytes?.buffer ?? new ArrayBuffer(0), bytes?.byteOffset, bytes?.byteLength);
    this.count = bytes && Math.floor(bytes.length / entryBytes);
    const whole = (this.count ?? 0) * entryBytes;
    if (bytes && bytes.length > whole) this.wrong(whole, "the index ends in the middle of an entry");
  }

  /** Returns the position of the next entry, or null at the end. */
  next(): number | null {
    return this.#entry < (this.count ?? 0) ? this.#entry * this.#entryBytes : null;
  }

  advance(): void {
    this.#entry++;
  }

  wrong(position: number, reason: string): void {
    this.mismatch ??= { file: this.#file, position, reason };
  }
}
