import { crc32c } from "@chronik/crc32c";
import { ByteReader, ByteWriter } from "../bytes.ts";
import { DamageError, lacksRoom } from "../errors.ts";
import type { StoredBatches } from "../frames.ts";
import { segmentFileName } from "../log/kafka-files.ts";
import type { Disk, DiskFile } from "../ports.ts";

/** A frame of the journal that says where batches lie, and what of them is needed. */
export interface StoredFrame extends StoredBatches {
  readonly sequence: number;
  /** A later truncation has removed the batches from here on; they may be written over. Infinite where there was none. */
  endOffset: number;
}

/** Where a log is recovered. */
export interface KeptAt {
  readonly disk: Disk;
  /** Of the WAL. */
  readonly folder: string;
  /** Of the log's segments. */
  readonly logFolder: string;
  readonly stream: number;
}

interface Part {
  readonly position: number;
  readonly sizeBytes: number;
}

/** In the folder of a WAL: what recovery has to keep until the next checkpoint. */
export const KEPT_FOLDER = "recovered";
/** Sequence number, size, and the CRC-32C of both. */
const PART_HEADER_BYTES = 16;
const PART_CHECKSUM_AT = 12;

/**
 * Copies of batches that only their segments hold: recovery cuts these back to the last checkpoint, and writes everything again. So the copies are durable before
 * that, and stay until a checkpoint has what was written from them. Where that takes several starts the first copy counts: the segments have changed since.
 */
export class KeptBatches {
  readonly #disk: Disk;
  readonly #path: string;
  readonly #parts = new Map<number, Part>();
  /** The first frame of which nothing could be kept. */
  missing: StoredFrame | null = null;
  /** Why. */
  #damage: DamageError | null = null;

  private constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.#path = path;
    if (disk.exists(path)) this.#read((file) => this.#findParts(file));
  }

  /** Returns the copies that earlier recoveries made. */
  static existing(at: KeptAt): KeptBatches {
    return new KeptBatches(at.disk, keptPath(at));
  }

  /** Keeps what the frames name. Durable when this returns. @throws The disk's error, where there is no room say. */
  static keep(at: KeptAt, frames: readonly StoredFrame[]): KeptBatches {
    const { disk, folder } = at;
    const path = keptPath(at);
    const earlier = new KeptBatches(disk, path);
    const isWhole = frames.every((frame) => earlier.read(frame) instanceof Uint8Array);
    let missing: StoredFrame | null = null;
    try {
      if (!isWhole) missing = earlier.#copy(at, frames);
    } catch (error) {
      // An incomplete copy would keep the last free space.
      if (lacksRoom(error)) disk.remove(`${path}.new`);
      throw error;
    }
    if (!isWhole) disk.rename(`${path}.new`, path);
    // Also where nothing is new: a process that was killed may have named it, and not come to sync that.
    for (const each of [`${folder}/${KEPT_FOLDER}`, folder]) disk.syncFolderNow(each);
    if (isWhole) return earlier;
    const kept = new KeptBatches(disk, path);
    kept.missing = missing;
    kept.#damage = earlier.#damage;
    return kept;
  }

  /** Looks for the first frame whose batches a recovery would not find, and says why; null where it would find all. Changes nothing. */
  static check(at: KeptAt, frames: readonly StoredFrame[]): { frame: StoredFrame; damage: DamageError } | null {
    const kept = KeptBatches.existing(at);
    for (const frame of frames) {
      const bytes = kept.#partOf(at, frame);
      if (bytes instanceof DamageError) return { frame, damage: bytes };
    }
    return null;
  }

  /** Whole batches of a frame, as far as they are needed; or why they cannot be had. */
  read(frame: StoredFrame): Uint8Array | DamageError {
    const part = this.#parts.get(frame.sequence);
    if (part === undefined) return this.#damage ?? this.#damageAt(0, "it ends before the batches that are needed");
    const bytes = new Uint8Array(Math.min(part.sizeBytes, neededBytes(frame)));
    this.#read((file) => file.read(bytes, part.position));
    const wrong = firstWrong(frame, bytes);
    return wrong === null ? bytes : this.#damageAt(part.position + wrong, "the batch is not the one that was kept");
  }

  /** Opens it for each use: hundreds of logs may be recovered at once. */
  #read(use: (file: DiskFile) => void): void {
    const file = this.#disk.open(this.#path, "read");
    try {
      use(file);
    } finally {
      file.close();
    }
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
        this.#damage = this.#damageAt(position, "no kept batches start here");
        return;
      }
      this.#parts.set(sequence, part);
      position = part.position + part.sizeBytes;
    }
  }

  /** Writes all parts to a new file, up to one that cannot be had, which is returned: none after it is of use. */
  #copy(at: KeptAt, frames: readonly StoredFrame[]): StoredFrame | null {
    const { disk, folder } = at;
    disk.makeFolder(`${folder}/${KEPT_FOLDER}`);
    disk.remove(`${this.#path}.new`);
    const file = disk.open(`${this.#path}.new`, "create");
    let position = 0;
    try {
      for (const frame of frames) {
        const bytes = this.#partOf(at, frame);
        if (bytes instanceof DamageError) {
          this.#damage = bytes;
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

  #partOf(at: KeptAt, frame: StoredFrame): Uint8Array | DamageError {
    const kept = this.read(frame);
    if (kept instanceof Uint8Array) return kept;
    const stored = readStored(at, frame);
    const isKept = this.#parts.has(frame.sequence) || this.#damage !== null;
    return stored instanceof DamageError && isKept ? kept : stored;
  }

  #damageAt(position: number, what: string): DamageError {
    return new DamageError("partitionQuarantined", { file: this.#path, position }, what);
  }
}

function keptPath({ folder, stream }: KeptAt): string {
  return `${folder}/${KEPT_FOLDER}/${stream}.batches`;
}

function partHeader(sequence: number, sizeBytes: number): Uint8Array {
  const header = new ByteWriter();
  header.uint53(sequence);
  header.uint32(sizeBytes);
  header.uint32(crc32c(header.bytes));
  return header.bytes;
}

/** Removes the copies of logs that no frame names any more. */
export function removeKept(
  { disk, folder }: { disk: Disk; folder: string },
  needed: (stream: number) => boolean,
): void {
  const kept = `${folder}/${KEPT_FOLDER}`;
  const names = disk.list(kept);
  const unneeded = names.filter((name) => !/^\d+\.batches$/.test(name) || !needed(Number.parseInt(name, 10)));
  for (const name of unneeded) disk.remove(`${kept}/${name}`);
  if (names.length > 0 && unneeded.length === names.length) disk.remove(kept);
}

/** The batches of a frame from their segment, up to where they were truncated later. */
function readStored({ disk, logFolder }: KeptAt, frame: StoredFrame): Uint8Array | DamageError {
  const { segment, position } = frame;
  const path = `${logFolder}/${segmentFileName(segment, "log")}`;
  const damage = (at: number, what: string) =>
    new DamageError("partitionQuarantined", { file: path, position: at }, what);
  if (!disk.exists(path)) return damage(position, "the file is missing, and nothing else has these records");
  const bytes = new Uint8Array(neededBytes(frame));
  const file = disk.open(path, "read");
  try {
    file.read(bytes, position);
  } finally {
    file.close();
  }
  const wrong = firstWrong(frame, bytes);
  return wrong === null ? bytes : damage(position + wrong, "the batch is not the one that the journal names");
}

/** Of the batches that no later truncation has removed. */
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

/** Where the first batch starts that is not what the frame says; null where all are. */
function firstWrong({ batches }: StoredFrame, bytes: Uint8Array): number | null {
  let start = 0;
  for (const { sizeBytes, checksum } of batches) {
    if (start === bytes.length) break;
    if (crc32c(bytes.subarray(start, start + sizeBytes)) !== checksum) return start;
    start += sizeBytes;
  }
  return null;
}
