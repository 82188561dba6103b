import { isDataLoss } from "../errors.ts";
import { readFile, withFile } from "../file-io.ts";
import { requireInteger } from "../input/values.ts";
import { isLogFileName, SEGMENT_FILE_KINDS, segmentFileName } from "../log/kafka-files.ts";
import { OFFSET_ENTRY_BYTES } from "../log/offset-index.ts";
import { findStartBatch } from "../log/start-batch.ts";
import type { EpochStart } from "../log/types.ts";
import type { BatchFrame, BatchFraming, Disk, DiskFile } from "../ports.ts";
import type { Manifest } from "./manifest.ts";

/** Maximum size of one read, unless a single batch is larger. */
const READ_BYTES_MAX = 1024 * 1024;

/** The log that has replaced a copy. */
interface ReplacementLog {
  readonly durableStartOffset: number;
  readonly durableEndOffset: number;
  epochs(): readonly EpochStart[];
  endOffsetForEpoch(epoch: number): { epoch: number; endOffset: number } | undefined;
}

/** The position of a batch in a segment file. */
interface Cursor {
  readonly segment: number;
  readonly position: number;
  readonly offset: number;
}

/** The directory of a log that was reset. Its contents may be corrupt, so every batch is verified when it is read. */
export class RetainedCopy {
  /** Absolute path. */
  readonly directory: string;
  readonly manifest: Manifest;
  readonly #disk: Disk;
  readonly #framing: BatchFraming;
  /** Base offsets of the remaining segments, in ascending order. */
  readonly #segments: number[];
  /** Where the last read ended, so that sequential reads do not rescan the segment. */
  #cursor: Cursor | null = null;
  /** The batch that contains the log start offset. Null if it is corrupt, and undefined until it is needed. */
  #startBatch: Cursor | null | undefined;

  constructor(ports: { readonly disk: Disk; readonly framing: BatchFraming }, directory: string, manifest: Manifest) {
    this.#disk = ports.disk;
    this.#framing = ports.framing;
    this.directory = directory;
    this.manifest = manifest;
    this.#segments = ports.disk
      .list(directory)
      .filter(isLogFileName)
      .map((name) => Number.parseInt(name, 10));
  }

  /** Base offset of the first remaining segment. */
  get firstOffset(): number {
    return this.#segments[0] ?? this.manifest.logEndOffset;
  }

  /** Base offsets of the remaining segments, in ascending order. */
  get segmentOffsets(): readonly number[] {
    return this.#segments;
  }

  /** Leader epoch of the last batch, or -1 if there is none. */
  get lastEpoch(): number {
    return this.manifest.epochs.at(-1)?.epoch ?? -1;
  }

  /** Returns the leader epoch in which the offset was written, or -1 if the offset precedes the first epoch. */
  epochAt(offset: number): number {
    return this.manifest.epochs.findLast(({ startOffset }) => startOffset <= offset)?.epoch ?? -1;
  }

  /**
   * Returns the offset below which `log` makes this copy redundant: it holds the same records durably, or has deleted
   * them. Two logs that have a batch of the same leader epoch are identical up to that batch (KIP-101).
   */
  coveredBy(log: ReplacementLog): number {
    const { epochs, logStartOffset, logEndOffset } = this.manifest;
    let covered = Math.max(log.durableStartOffset, logStartOffset);
    for (const [index, { epoch }] of epochs.entries()) {
      const other = log.endOffsetForEpoch(epoch);
      if (other?.epoch !== epoch || !log.epochs().some((entry) => entry.epoch === epoch)) continue;
      const endOffset = epochs[index + 1]?.startOffset ?? logEndOffset;
      covered = Math.max(covered, Math.min(endOffset, other.endOffset, log.durableEndOffset));
    }
    return covered;
  }

  /** Deletes the first segment if it ends at or below `offset` and is not the last one. Returns whether it did. */
  deleteSegmentBelow(offset: number): boolean {
    requireInteger("offset", offset);
    const [first, next] = this.#segments;
    if (first === undefined || next === undefined || next > offset) return false;
    for (const kind of SEGMENT_FILE_KINDS) this.#disk.remove(`${this.directory}/${segmentFileName(first, kind)}`);
    this.#segments.shift();
    return true;
  }

  /**
   * Returns the base offset of the batch that contains the log start offset, or null if that batch is corrupt. If all
   * batches are deleted, it returns the log end offset.
   *
   * @throws The disk's error.
   */
  findStart(): number | null {
    return this.#findStartBatch()?.offset ?? null;
  }

  /**
   * Reads consecutive intact batches, starting exactly at `offset`. The result is empty if no intact batch starts
   * there.
   *
   * @throws The disk's error.
   */
  read(offset: number): Uint8Array {
    requireInteger("offset", offset);
    const segment = this.#segments.findLast((baseOffset) => baseOffset <= offset);
    if (segment === undefined) return new Uint8Array(0);
    // The headers of deleted batches may be corrupt.
    const known = [this.#cursor, segment < this.manifest.logStartOffset ? this.#findStartBatch() : null];
    const from = known.find((cursor) => cursor?.segment === segment && cursor.offset <= offset);
    return this.#withSegment(segment, (file) => {
      const start = this.#seek(file, from ?? { segment, position: 0, offset: segment }, offset);
      return start === null ? new Uint8Array(0) : this.#readIntact(file, start, offset);
    });
  }

  #findStartBatch(): Cursor | null {
    if (this.#startBatch !== undefined) return this.#startBatch;
    const { logStartOffset, logEndOffset } = this.manifest;
    const index = this.#segments.findLastIndex((baseOffset) => baseOffset <= logStartOffset);
    const segment = this.#segments[index];
    if (segment === undefined) return null;
    const endOffset = this.#segments[index + 1] ?? logEndOffset;
    const start = this.#withSegment(segment, (file) => {
      const trimmed = { file, framing: this.#framing, sizeBytes: file.size(), endOffset, logStartOffset };
      return findStartBatch(trimmed, this.#lastIndexedDeleted(file, segment));
    });
    this.#startBatch = start && { segment, ...start };
    return this.#startBatch;
  }

  /** Returns the last deleted batch whose header matches its index entry, or else the start of the segment. */
  #lastIndexedDeleted(file: DiskFile, segment: number): Omit<Cursor, "segment"> {
    const path = `${this.directory}/${segmentFileName(segment, "index")}`;
    try {
      const bytes = this.#disk.exists(path) ? readFile(this.#disk, path) : new Uint8Array(0);
      const entries = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
      for (let entry = Math.floor(bytes.length / OFFSET_ENTRY_BYTES) - 1; entry >= 0; entry--) {
        const lastOffset = segment + entries.getInt32(entry * OFFSET_ENTRY_BYTES);
        const position = entries.getInt32(entry * OFFSET_ENTRY_BYTES + 4);
        const frame = lastOffset < this.manifest.logStartOffset && position > 0 ? this.#frameAt(file, position) : null;
        if (frame?.lastOffset === lastOffset) return { offset: frame.baseOffset, position };
      }
    } catch (error) {
      // The index only shortens the search.
      if (!isDataLoss(error)) throw error;
    }
    return { offset: segment, position: 0 };
  }

  #frameAt(file: DiskFile, position: number): BatchFrame | null {
    const header = new Uint8Array(this.#framing.headerBytes);
    return file.read(header, position) === header.length ? this.#framing.frame(header, 0) : null;
  }

  #withSegment<Result>(segment: number, work: (file: DiskFile) => Result): Result {
    return withFile(this.#disk, `${this.directory}/${segmentFileName(segment, "log")}`, "read", work);
  }

  /** Finds the batch that contains `offset` by its headers. Returns null if a corrupt header is in the way. */
  #seek(file: DiskFile, from: Cursor, offset: number): { cursor: Cursor; frame: BatchFrame } | null {
    const { segment } = from;
    let cursor = from;
    const sizeBytes = file.size();
    for (;;) {
      const frame = this.#frameAt(file, cursor.position);
      if (frame?.baseOffset !== cursor.offset || cursor.position + frame.sizeBytes > sizeBytes) return null;
      if (frame.lastOffset >= offset) return { cursor, frame };
      cursor = { segment, position: cursor.position + frame.sizeBytes, offset: frame.lastOffset + 1 };
    }
  }

  #readIntact(file: DiskFile, start: { cursor: Cursor; frame: BatchFrame }, offset: number): Uint8Array {
    const { segment, position } = start.cursor;
    // Replicas may split a run of compacted offsets differently, so `offset` can lie inside an empty batch.
    const isInside = start.frame.baseOffset < offset;
    const bytesMax = Math.max(start.frame.sizeBytes, isInside ? 0 : READ_BYTES_MAX);
    const buffer = new Uint8Array(Math.min(bytesMax, file.size() - position));
    const bytes = buffer.subarray(0, file.read(buffer, position));
    let end = 0;
    let nextOffset = start.frame.baseOffset;
    for (;;) {
      const frame = this.#framing.frame(bytes, end);
      if (frame?.baseOffset !== nextOffset || end + frame.sizeBytes > bytes.length) break;
      // The checksum does not cover the leader epoch. The manifest has no epochs below the log start offset.
      const isDeleted = frame.lastOffset < this.manifest.logStartOffset;
      const epoch = this.epochAt(Math.max(frame.lastOffset, this.manifest.logStartOffset));
      if (isDeleted ? frame.leaderEpoch > epoch : frame.leaderEpoch !== epoch) break;
      if (!this.#framing.verify(bytes.subarray(end, end + frame.sizeBytes))) break;
      end += frame.sizeBytes;
      nextOffset = frame.lastOffset + 1;
    }
    this.#cursor = { segment, position: position + end, offset: nextOffset };
    const batches = bytes.subarray(0, end);
    return isInside && end > 0 ? (this.#framing.remainder(batches, offset) ?? new Uint8Array(0)) : batches;
  }
}
