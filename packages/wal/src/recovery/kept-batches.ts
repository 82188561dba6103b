import { crc32c } from "@chronik/crc32c";
import { ByteReader, ByteWriter } from "../bytes.ts";
import { CorruptionError, isOutOfSpace } from "../errors.ts";
import { withFile } from "../file-io.ts";
import type { StoredBatches } from "../frames.ts";
import { segmentFileName } from "../log/kafka-files.ts";
import type { Disk, DiskFile } from "../ports.ts";

/** A journal frame that refers to batches stored in a segment. */
export interface StoredFrame extends StoredBatches {
  readonly sequence: number;
  /** Offset to which the log was later truncated, or Infinity. Batches from here on may have been overwritten. */
  endOffset: number;
}

/** The location of a log under recovery. */
export interface KeptAt {
  readonly disk: Disk;
  /** The WAL directory. */
  readonly directory: string;
  /** The log directory. */
  readonly logDirectory: string;
  readonly stream: number;
}

interface Part {
  readonly position: number;
  readonly sizeBytes: number;
}

/** Subdirectory of the WAL for copies that recovery must keep until the next checkpoint. */
export const KEPT_DIRECTORY = "recovered";
/** Sequence number, size, and the CRC-32C of both. */
const PART_HEADER_BYTES = 16;
const PART_CHECKSUM_AT = 12;

/**
 * Copies of batches that exist only in their segments. Recovery truncates segments to the last checkpoint and rewrites
 * the rest, so the copies must be durable first and must remain until a checkpoint covers the rewritten data. If
 * recovery is interrupted, the first copy wins, because the segments have changed since.
 */
export class KeptBatches {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #parts = new Map<number, Part>();
  /** The first frame whose batches could not be copied. */
  missing: StoredFrame | null = null;
  /** The corruption that prevented the copy. */
  #corruption: CorruptionError | null = null;

  private constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.#path = path;
    if (disk.exists(path)) this.#read((file) => this.#findParts(file));
  }

  /** Returns the copies that earlier recoveries made. */
  static existing(at: KeptAt): KeptBatches {
    return new KeptBatches(at.disk, keptPath(at));
  }

  /**
   * Durably copies the batches that the frames refer to.
   * @throws The disk's error, for example if it is full.
   */
  static keep(at: KeptAt, frames: readonly StoredFrame[]): KeptBatches {
    const { disk, directory } = at;
    const path = keptPath(at);
    const earlier = new KeptBatches(disk, path);
    const isWhole = frames.every((frame) => earlier.read(frame) instanceof Uint8Array);
    let missing: StoredFrame | null = null;
    try {
      if (!isWhole) missing = earlier.#copy(at, frames);
    } catch (error) {
      // An incomplete copy would keep the last free space.
      if (isOutOfSpace(error)) disk.remove(`${path}.new`);
      throw error;
    }
    if (!isWhole) disk.rename(`${path}.new`, path);
    // Sync even if nothing is new: a killed process may have renamed the file without syncing.
    for (const each of [`${directory}/${KEPT_DIRECTORY}`, directory]) disk.syncFolderNow(each);
    if (isWhole) return earlier;
    const kept = new KeptBatches(disk, path);
    kept.missing = missing;
    kept.#corruption = earlier.#corruption;
    return kept;
  }

  /** Returns the first frame whose batches recovery would not find, with the reason, or null. Changes nothing. */
  static check(at: KeptAt, frames: readonly StoredFrame[]): { frame: StoredFrame; corruption: CorruptionError } | null {
    const kept = KeptBatches.existing(at);
    for (const frame of frames) {
      const bytes = kept.#partOf(at, frame);
      if (bytes instanceof CorruptionError) return { frame, corruption: bytes };
    }
    return null;
  }

  /** Returns the needed batches of a frame, or the corruption that makes them unavailable. */
  read(frame: StoredFrame): Uint8Array | CorruptionError {
    const part = this.#parts.get(frame.sequence);
    if (part === undefined) return this.#corruption ?? this.#corruptionAt(0, "the file ends before the needed batches");
    const bytes = new Uint8Array(Math.min(part.sizeBytes, neededBytes(frame)));
    this.#read((file) => file.read(bytes, part.position));
    const wrong = firstMismatch(frame, bytes);
    return wrong === null
      ? bytes
      : this.#corruptionAt(part.position + wrong, "the batch does not match the checksum in the journal");
  }

  /** Opens the file for each use, because hundreds of logs may be recovering at once. */
  #read(use: (file: DiskFile) => void): void {
    withFile(this.#disk, this.#path, "read", use);
  }

  #findParts(file: DiskFile): void {
    const header = new Uint8Array(PART_HEADER_BYTES);
    const sizeBytes = file.size();
    for (let position = 0; position < sizeBytes; ) {
      file.read(header, position);
      const reader = new ByteReader(header);
      const sequence = reader.uint53();
      const part = { position: position + PART_HEADER_BYTES, sizeBytes: reader.uint32() };
      if (crc32c(header.subarray(0, PART_CHECKSUM_AT)) !== reader.uint32()) {
        this.#corruption = this.#corruptionAt(position, "invalid header in the copy of recovered batches");
        return;
      }
      this.#parts.set(sequence, part);
      position = part.position + part.sizeBytes;
    }
  }

  /**
   * Writes the parts to a new file. Stops at the first unavailable frame and returns it, since later ones are useless.
   */
  #copy(at: KeptAt, frames: readonly StoredFrame[]): StoredFrame | null {
    const { disk, directory } = at;
    disk.makeFolder(`${directory}/${KEPT_DIRECTORY}`);
    disk.remove(`${this.#path}.new`);
    const file = disk.open(`${this.#path}.new`, "create");
    let position = 0;
    try {
      for (const frame of frames) {
        const bytes = this.#partOf(at, frame);
        if (bytes instanceof CorruptionError) {
          this.#corruption = bytes;
          return frame;
        }
        file.write([partHeader(frame.sequence, bytes.length), bytes], position);
        position += PART_HEADER_BYTES + bytes.length;
      }
      return null;
    } finally {
      try {
        file.datasyncNow();
      } finally {
        file.close();
      }
    }
  }

  #partOf(at: KeptAt, frame: StoredFrame): Uint8Array | CorruptionError {
    const kept = this.read(frame);
    if (kept instanceof Uint8Array) return kept;
    const stored = readStored(at, frame);
    const isKept = this.#parts.has(frame.sequence) || this.#corruption !== null;
    return stored instanceof CorruptionError && isKept ? kept : stored;
  }

  #corruptionAt(position: number, what: string): CorruptionError {
    return new CorruptionError("partitionQuarantined", { file: this.#path, position }, what);
  }
}

function keptPath({ directory, stream }: KeptAt): string {
  return `${directory}/${KEPT_DIRECTORY}/${stream}.batches`;
}

function partHeader(sequence: number, sizeBytes: number): Uint8Array {
  const header = new ByteWriter();
  header.uint53(sequence);
  header.uint32(sizeBytes);
  header.uint32(crc32c(header.bytes));
  return header.bytes;
}

/** Removes the copies of logs that no frame refers to any more. */
export function removeKept(
  { disk, directory }: { disk: Disk; directory: string },
  needed: (stream: number) => boolean,
): void {
  const kept = `${directory}/${KEPT_DIRECTORY}`;
  const names = disk.list(kept);
  const unneeded = names.filter((name) => !/^\d+\.batches$/.test(name) || !needed(Number.parseInt(name, 10)));
  for (const name of unneeded) disk.remove(`${kept}/${name}`);
  if (names.length > 0 && unneeded.length === names.length) disk.remove(kept);
}

/** Reads a frame's batches from their segment, up to any later truncation. */
function readStored({ disk, logDirectory }: KeptAt, frame: StoredFrame): Uint8Array | CorruptionError {
  const { segment, position } = frame;
  const path = `${logDirectory}/${segmentFileName(segment, "log")}`;
  const corrupt = (at: number, what: string) =>
    new CorruptionError("partitionQuarantined", { file: path, position: at }, what);
  if (!disk.exists(path)) return corrupt(position, "the file is missing, and it held the only copy of these records");
  const bytes = new Uint8Array(neededBytes(frame));
  withFile(disk, path, "read", (file) => file.read(bytes, position));
  const wrong = firstMismatch(frame, bytes);
  return wrong === null ? bytes : corrupt(position + wrong, "the batch does not match the checksum in the journal");
}

/** Size of the frame's batches that no later truncation removed. */
function neededBytes({ baseOffset, batches, endOffset }: StoredFrame): number {
  let sizeBytes = 0;
  let offset = baseOffset;
  for (const batch of batches) {
    if (offset >= endOffset) break;
    sizeBytes += batch.sizeBytes;
    offset = batch.lastOffset + 1;
  }
  return sizeBytes;
}

/** Returns the position of the first batch whose checksum differs from the frame's, or null. */
function firstMismatch({ batches }: StoredFrame, bytes: Uint8Array): number | null {
  let start = 0;
  for (const { sizeBytes, checksum } of batches) {
    if (start === bytes.length) break;
    if (crc32c(bytes.subarray(start, start + sizeBytes)) !== checksum) return start;
    start += sizeBytes;
  }
  return null;
}
