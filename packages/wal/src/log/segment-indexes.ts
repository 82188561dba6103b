import type { BatchFrame } from "../ports.ts";
import { OFFSET_ENTRY_BYTES, OffsetIndex } from "./offset-index.ts";
import { type IndexHome, segmentPath } from "./segment-state.ts";
import { type TimeEntry, TimeIndex } from "./time-index.ts";

/** An intact index never has a gap of this many intervals between batch starts, whatever the batch size. */
const INTERVALS_WITHOUT_ENTRY_MAX = 64;

/** A batch that has index entries. */
export interface IndexedBatch {
  readonly lastOffset: number;
  readonly position: number;
  /** The segment's largest timestamp up to this batch. */
  readonly latest: TimeEntry;
}

interface OpenIndexes {
  readonly offsets: OffsetIndex;
  readonly times: TimeIndex;
}

/**
 * A segment's offset and time indexes, opened on first use. Both get entries at the same batches, about one per
 * `indexIntervalBytes`.
 */
export class SegmentIndexes {
  readonly #home: IndexHome;
  readonly #baseOffset: number;
  #open: OpenIndexes | null = null;
  #bytesSinceEntry = 0;

  constructor(home: IndexHome, baseOffset: number) {
    this.#home = home;
    this.#baseOffset = baseOffset;
  }

  get offsets(): OffsetIndex {
    return this.#opened().offsets;
  }

  get times(): TimeIndex {
    return this.#opened().times;
  }

  /** Number of entries that still fit the offset index. */
  get entriesLeft(): number {
    return Math.floor((this.#home.settings.indexBytesMax - this.offsets.sizeBytes) / OFFSET_ENTRY_BYTES);
  }

  /** A scan that passes batch starts over more bytes than this without an entry proves that entries are missing. */
  get gapBytesMax(): number {
    return INTERVALS_WITHOUT_ENTRY_MAX * this.#home.settings.indexIntervalBytes;
  }

  /**
   * Indexes the next batch, which starts at `position`.
   *
   * @param latest The segment's largest timestamp up to this batch.
   */
  add({ lastOffset, sizeBytes }: BatchFrame, position: number, latest: TimeEntry): void {
    if (this.#bytesSinceEntry > this.#home.settings.indexIntervalBytes) this.append({ lastOffset, position, latest });
    this.#bytesSinceEntry += sizeBytes;
  }

  /** Adds the entries of a batch, whatever its distance from the previous one. */
  append({ lastOffset, position, latest }: IndexedBatch): void {
    this.offsets.append(lastOffset, position);
    if (latest.timestamp >= 0) this.times.appendLarger(latest);
    this.#bytesSinceEntry = 0;
  }

  /** Removes the entries from the given batch boundary on. */
  truncate(position: number, offset: number): void {
    this.offsets.truncate(position);
    this.times.truncate(offset);
    this.#bytesSinceEntry = position - (this.offsets.last()?.position ?? 0);
  }

  clear(): void {
    this.offsets.clear();
    this.times.clear();
    this.#bytesSinceEntry = 0;
  }

  /** Writes the buffered entries. */
  store(): void {
    this.#open?.offsets.store();
    this.#open?.times.store();
  }

  /** Closes the files until the next use, discarding buffered entries. */
  close(): void {
    this.#open?.offsets.close();
    this.#open?.times.close();
    this.#open = null;
  }

  #opened(): OpenIndexes {
    const { context } = this.#home;
    this.#open ??= {
      offsets: new OffsetIndex(context, segmentPath(this.#home, this.#baseOffset, "index"), this.#baseOffset),
      times: new TimeIndex(context, segmentPath(this.#home, this.#baseOffset, "timeindex"), this.#baseOffset),
    };
    return this.#open;
  }
}
