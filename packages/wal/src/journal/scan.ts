/**
 * Reads a journal at startup or for inspection, and finds where its valid data ends.
 *
 * The scan follows groups with consecutive sequence numbers until one is missing or fails its checksum. That is either
 * a torn write, which was never acknowledged, or corruption. Each group header records the last sequence number that
 * was durable when it was written, so the scan searches the remaining sectors for a header that proves that the
 * unreadable group had been durable. If there is one, the journal is corrupt. Otherwise it simply ends there.
 */
import { crc32c } from "@chronik/crc32c";
import { CorruptionError } from "../errors.ts";
import { withFile } from "../file-io.ts";
import type { Disk } from "../ports.ts";
import {
  alignedToSector,
  CONTROL_CLOSE,
  CONTROL_RELEASE,
  CONTROL_RESUME,
  FRAME_CHECKED_FROM,
  FRAME_HEADER_BYTES,
  type FrameHeader,
  GROUP_CHECKED_FROM,
  GROUP_CHECKSUM_AT,
  GROUP_HEADER_BYTES,
  GROUP_MAGIC,
  type GroupHeader,
  getUint53,
  journalFileName,
  journalFileNumber,
  ORIGIN_JOURNAL,
  readFrameHeader,
  readGroupHeader,
  SECTOR_BYTES,
} from "./layout.ts";
import { WindowReader } from "./window-reader.ts";

const WINDOW_BYTES = 1024 * 1024;

/** A frame read from the journal. */
export interface JournalFrame {
  readonly sequence: number;
  readonly stream: number;
  readonly kind: number;
  /** Valid during the call only. */
  readonly payload: Uint8Array;
}

/** A complete group and its location. */
export interface JournalGroup {
  readonly fileNumber: number;
  /** Bytes from the start of the file. */
  readonly position: number;
  readonly header: GroupHeader;
  /** Header and frames, without the padding. Valid during the call only. */
  readonly bytes: Uint8Array;
}

export interface ScannedFile {
  readonly number: number;
  readonly lastSequence: number;
}

export interface JournalScan {
  /** Files that hold frames, oldest first. The last is the active file. Empty if the journal has no frames. */
  readonly files: readonly ScannedFile[];
  /** Files before `files`. */
  readonly olderFiles: readonly number[];
  /** Files after `files` that were never written to. */
  readonly unusedFiles: readonly number[];
  /** Files after `files` that start with a torn group. */
  readonly tornFiles: readonly number[];
  /** Start and end of the last valid group in the last file. */
  readonly lastGroupPosition: number;
  readonly position: number;
  /** 0 if the journal has no frames. */
  readonly lastSequence: number;
  /** The last release point in the scanned files, or 1. */
  readonly released: number;
  /** The lowest stream number among the owner's frames in `files`, or infinity if there are none. */
  readonly lowestStream: number;
  /** The highest incarnation seen, or 0 if the journal has no frames. */
  readonly incarnation: number;
  /** Payload of the close frame if it is the last frame, otherwise null. */
  readonly shutdownMarker: Uint8Array | null;
  /** A partly written group at the end, or null if none was detected. */
  readonly torn: Omit<JournalGroup, "bytes"> | null;
  /** The first group header of each file that has one, by file number. */
  readonly firsts: ReadonlyMap<number, GroupHeader>;
}

export interface JournalSource {
  readonly disk: Disk;
  readonly directory: string;
  /** Earlier frames are not delivered and may have been deleted. Defaults to the last release point. */
  readonly from?: number | undefined;
  /** Stops after this sequence number, found by an earlier scan. By default all frames are read. */
  readonly upTo?: number | undefined;
  /** Called for each group in the scanned files, including those below `from`, before its frames are delivered. */
  readonly onGroup?: ((group: JournalGroup) => void) | undefined;
}

interface ScanState {
  lastGroupPosition: number;
  expected: number | null;
  incarnation: number;
  released: number;
  lowestStream: number;
  shutdownMarker: Uint8Array | null;
  torn: Omit<JournalGroup, "bytes"> | null;
}

/**
 * Scans a journal without changing it, starting at the file that holds `from` or at the first file, and passes each
 * frame at or above `from` to `onFrame` in order. See `layout.ts` for how a torn tail is distinguished from corruption.
 *
 * @throws CorruptionError `journalDamaged` if durable data cannot be read.
 */
export function scanJournal(source: JournalSource, onFrame: (frame: JournalFrame) => void): JournalScan {
  return new JournalScanner(source, onFrame).scan();
}

class JournalScanner {
  readonly #disk: Disk;
  readonly #directory: string;
  readonly #from: number | undefined;
  readonly #upTo: number;
  readonly #onFrame: (frame: JournalFrame) => void;
  readonly #onGroup: ((group: JournalGroup) => void) | undefined;
  /** The header at the start of each file that has one. */
  readonly #firsts = new Map<number, GroupHeader>();
  readonly #state: ScanState = {
    lastGroupPosition: 0,
    expected: null,
    incarnation: 0,
    released: 1,
    lowestStream: Number.POSITIVE_INFINITY,
    shutdownMarker: null,
    torn: null,
  };

  constructor(source: JournalSource, onFrame: (frame: JournalFrame) => void) {
    this.#disk = source.disk;
    this.#directory = source.directory;
    // Sequence numbers start at 1, so frame 0 must not count as missing.
    this.#from = source.from === 0 ? 1 : source.from;
    this.#upTo = source.upTo ?? Number.POSITIVE_INFINITY;
    this.#onFrame = onFrame;
    this.#onGroup = source.onGroup;
  }

  scan(): JournalScan {
    const numbers = this.#disk.list(this.#directory).map(journalFileNumber);
    const all = numbers.filter((number) => number !== null).sort((a, b) => a - b);
    const run = this.#startingFrom(all);
    const state = this.#state;
    const files: ScannedFile[] = [];
    let position = 0;
    for (const number of run) {
      const end = this.#read(number, (reader) => this.#groups(reader, number));
      if (end === 0) break;
      files.push({ number, lastSequence: (state.expected ?? 1) - 1 });
      position = end;
    }
    // Check after a clean shutdown too: a later incarnation may exist whose first group is corrupt.
    const end = { number: files.at(-1)?.number ?? run[0] ?? 0, position };
    if ((state.expected ?? 1) <= this.#upTo) this.#requireTornTail(all, end);
    const tornFiles = all.filter((number) => number > (files.at(-1)?.number ?? 0) && this.#firsts.has(number));
    if (tornFiles.length > 0) {
      SIMULATION: globalThis.chronikSometimes?.("a torn journal file is truncated");
    }
    this.#requireComplete(files, position);
    const first = files[0]?.number ?? 0;
    const last = files.at(-1)?.number ?? 0;
    const after = all.filter((number) => number > last);
    return {
      files,
      olderFiles: all.filter((number) => number < first),
      unusedFiles: after.filter((number) => !this.#firsts.has(number)),
      tornFiles,
      lastGroupPosition: state.lastGroupPosition,
      position,
      lastSequence: (state.expected ?? 1) - 1,
      released: state.released,
      lowestStream: state.lowestStream,
      incarnation: state.incarnation,
      shutdownMarker: state.shutdownMarker,
      torn: state.torn,
      firsts: this.#firsts,
    };
  }

  /**
   * Returns the files to read, in order. Files are filled contiguously and freed from the front, so any before the last
   * gap in the numbering are leftovers whose removal was lost in a crash.
   */
  #startingFrom(all: readonly number[]): readonly number[] {
    const firsts = this.#firsts;
    for (const number of all) {
      const first = this.#first(number);
      if (first) firsts.set(number, first);
    }
    const last = Math.max(0, ...firsts.keys());
    let start = all.indexOf(last);
    while (start > 0 && all[start - 1] === all[start]! - 1) start--;
    if (start < 0) return all.slice(0, 1);
    const from = this.#from;
    if (from !== undefined) {
      for (let at = start + 1; at < all.length; at++) {
        const first = firsts.get(all[at]!);
        // Strictly less: a group that starts at `from` may be torn, and then the previous file determines where to
        // resume.
        if (first && first.firstSequence < from) start = at;
      }
    }
    return all.slice(start);
  }

  /** Delivers the valid groups of one file and returns the position at which they end. */
  #groups(reader: WindowReader, number: number): number {
    let position = 0;
    for (;;) {
      const header = headerAt(reader, position, number);
      if (!header || !this.#continues(header)) return position;
      const sizeBytes = GROUP_HEADER_BYTES + header.frameBytes;
      const group = reader.peek(position, sizeBytes);
      if (!group || !isGroupIntact(group, header)) {
        SIMULATION: globalThis.chronikSometimes?.("a torn group ends the journal");
        this.#state.torn = { fileNumber: number, position, header };
        return position;
      }
      if (!this.#admits(group, header)) return position;
      if (header.firstSequence > this.#upTo) return position;
      this.#onGroup?.({ fileNumber: number, position, header, bytes: group });
      this.#deliver(group, header);
      this.#state.lastGroupPosition = position;
      position += alignedToSector(sizeBytes);
    }
  }

  #continues(header: GroupHeader): boolean {
    const { expected, incarnation } = this.#state;
    if (expected !== null && header.firstSequence !== expected) return false;
    return header.incarnation >= incarnation;
  }

  /** A new incarnation must start with a resume frame. Any other group with a higher incarnation is stale. */
  #admits(group: Uint8Array, header: GroupHeader): boolean {
    if (this.#state.expected === null || header.incarnation === this.#state.incarnation) return true;
    const first = readFrameHeader(viewOf(group), GROUP_HEADER_BYTES);
    return first.origin === ORIGIN_JOURNAL && first.kind === CONTROL_RESUME;
  }

  #deliver(group: Uint8Array, header: GroupHeader): void {
    const view = viewOf(group);
    const state = this.#state;
    let at = GROUP_HEADER_BYTES;
    for (let count = 0; count < header.frameCount; count++) {
      const frame = readFrameHeader(view, at);
      const payloadAt = at + FRAME_HEADER_BYTES;
      at = payloadAt + frame.payloadBytes;
      state.shutdownMarker = null;
      if (frame.origin === ORIGIN_JOURNAL) {
        if (frame.kind === CONTROL_RELEASE) state.released = getUint53(view, payloadAt);
        if (frame.kind === CONTROL_CLOSE) state.shutdownMarker = group.slice(payloadAt, at);
        continue;
      }
      state.lowestStream = Math.min(state.lowestStream, frame.stream);
      if (frame.sequence >= (this.#from ?? 0)) {
        const { sequence, stream, kind } = frame;
        this.#onFrame({ sequence, stream, kind, payload: group.subarray(payloadAt, at) });
      }
    }
    state.torn = null;
    state.incarnation = header.incarnation;
    state.expected = header.firstSequence + header.frameCount;
  }

  /** Throws if a group past the end proves that an unreadable frame was once durable. */
  #requireTornTail(all: readonly number[], end: { number: number; position: number }): void {
    // Two files suffice: later ones are written only after the next file is full.
    const later = all.filter((number) => number >= end.number).slice(0, 2);
    for (const number of later) {
      const from = number === end.number ? end.position : 0;
      const proofPosition = this.#read(number, (reader) => this.#findDurabilityProof(reader, number, from));
      if (proofPosition === null) continue;
      throw this.#corruption(
        this.#locate(end, number),
        `the data is unreadable, but was durable when byte ${proofPosition} of ${journalFileName(number)} was written`,
      );
    }
  }

  /**
   * Locates the missing group. If the proof of its durability is in the next file, the group is at the start of that
   * file, unless that file starts with a later group. In all other cases it is at `end`.
   */
  #locate(end: { number: number; position: number }, proofFileNumber: number): { number: number; position: number } {
    const first = this.#firsts.get(proofFileNumber);
    const elsewhere = proofFileNumber !== end.number && (!first || first.firstSequence === this.#state.expected);
    return elsewhere ? { number: proofFileNumber, position: 0 } : end;
  }

  /** Returns the position of a group header that was written after the missing group was durable, or null. */
  #findDurabilityProof(reader: WindowReader, number: number, from: number): number | null {
    const expected = this.#state.expected ?? 1;
    for (let position = from; position + SECTOR_BYTES <= reader.sizeBytes; position += SECTOR_BYTES) {
      const header = headerAt(reader, position, number);
      if (header && header.incarnation >= this.#state.incarnation && header.durableSequence >= expected)
        return position;
    }
    return null;
  }

  #requireComplete(files: readonly ScannedFile[], position: number): void {
    const { expected, released } = this.#state;
    const needed = this.#from ?? released;
    const first = files[0];
    const location = { number: first?.number ?? 1, position: 0 };
    if (first === undefined || expected === null) {
      if (needed > 1) throw this.#corruption(location, `sequence number ${needed} is needed, but the journal is empty`);
      return;
    }
    const firstSequence = this.#firsts.get(first.number)?.firstSequence ?? 0;
    if (firstSequence > needed) {
      const hint = this.#from === 1 ? "; if the checkpoint files are missing, that is the cause" : "";
      throw this.#corruption(
        location,
        `the journal starts at sequence number ${firstSequence}, but ${needed} is needed${hint}`,
      );
    }
    const durable = Math.max(needed, released);
    if (expected < durable) {
      const last = { number: files.at(-1)!.number, position };
      throw this.#corruption(
        last,
        `the journal ends at sequence number ${expected}, but everything below ${durable} was durable`,
      );
    }
  }

  #corruption(location: { number: number; position: number }, what: string): CorruptionError {
    const file = `${this.#directory}/${journalFileName(location.number)}`;
    return new CorruptionError("journalDamaged", { file, position: location.position }, what);
  }

  #first(number: number): GroupHeader | null {
    return this.#read(number, (reader) => headerAt(reader, 0, number), SECTOR_BYTES);
  }

  #read<Result>(number: number, read: (reader: WindowReader) => Result, windowBytes = WINDOW_BYTES): Result {
    const path = `${this.#directory}/${journalFileName(number)}`;
    return withFile(this.#disk, path, "read", (file) => read(new WindowReader(file, windowBytes)));
  }
}

/** Returns the group header at `position` if it is valid and was written since the file was last recycled. */
export function headerAt(reader: WindowReader, position: number, fileNumber: number): GroupHeader | null {
  // Fast path: after a crash every remaining sector of two files is probed, and most hold zeros.
  if (reader.byteAt(position) !== (GROUP_MAGIC & 0xff)) return null;
  const bytes = reader.peek(position, GROUP_HEADER_BYTES);
  return bytes && groupHeaderOf(bytes, fileNumber);
}

/** Parses a group header. Returns null if it is invalid or belongs to another file number. */
export function groupHeaderOf(bytes: Uint8Array, fileNumber: number): GroupHeader | null {
  const view = viewOf(bytes);
  if (view.getUint32(0, true) !== GROUP_MAGIC) return null;
  const checksum = crc32c(bytes.subarray(GROUP_CHECKED_FROM, GROUP_HEADER_BYTES));
  if (checksum !== view.getUint32(GROUP_CHECKSUM_AT, true)) return null;
  const header = readGroupHeader(view, 0);
  return header.fileNumber === fileNumber && header.frameCount > 0 ? header : null;
}

/** Whether all frames of a group, given without its padding, have valid checksums. */
export function isGroupIntact(group: Uint8Array, header: GroupHeader): boolean {
  const view = viewOf(group);
  let at = GROUP_HEADER_BYTES;
  for (let count = 0; count < header.frameCount; count++) {
    if (at + FRAME_HEADER_BYTES > group.length) return false;
    const frame = readFrameHeader(view, at);
    if (frame.sequence !== header.firstSequence + count || !isFrameIntact(view, at, frame)) return false;
    at += FRAME_HEADER_BYTES + frame.payloadBytes;
  }
  return at === group.length;
}

/** Whether the frame at `at` lies within its group and has a valid checksum. */
export function isFrameIntact(group: DataView, at: number, { payloadBytes, checksum }: FrameHeader): boolean {
  const from = at + FRAME_CHECKED_FROM;
  const end = at + FRAME_HEADER_BYTES + payloadBytes;
  if (end > group.byteLength) return false;
  const checked = new Uint8Array(group.buffer, group.byteOffset + from, end - from);
  return crc32c(checked, group.getUint32(GROUP_CHECKSUM_AT, true)) === checksum;
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
