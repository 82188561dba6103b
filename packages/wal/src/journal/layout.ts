/*
 * The journal file format.
 *
 *   file   = group*, each group at a multiple of the sector size; then zeros or stale data
 *   group  = group header, frame*, zeroes up to the next sector
 *   frame  = frame header, payload
 *
 * A group is the unit that one sync makes durable, and recovery accepts it entirely or not at all. Each group starts
 * in a new sector, so a sector with durable data is never overwritten and a torn write can only affect its own group.
 *
 * Files are recycled, so stale data after the last group may look like a group. These rules exclude it:
 * - A group header contains the number of its file, and a file gets a new number whenever it is recycled.
 * - A group header contains the incarnation that wrote it. Opening the journal starts a new incarnation and first
 *   writes a durable resume frame after the last valid group. From there on, only that incarnation is valid.
 * - Each frame's checksum is seeded with its group header's checksum, so the frame is invalid in any other group.
 *
 * Each header also records the sequence number up to which the journal was durable when it was written
 * (`durableSequence`). If sequence number S is unreadable and a later header shows that S was durable, the journal is
 * corrupt. Otherwise S was never synced or acknowledged, and it is truncated as a torn tail.
 */

/** Groups start at multiples of this size, the smallest unit that a device writes atomically. */
export const SECTOR_BYTES = 512;
export const GROUP_HEADER_BYTES = 48;
export const FRAME_HEADER_BYTES = 24;

/** Kinds of the journal's internal frames. Their `origin` is 1. */
export const CONTROL_RESUME = 1;
export const CONTROL_RELEASE = 2;
export const CONTROL_CLOSE = 3;

export const ORIGIN_OWNER = 0;
export const ORIGIN_JOURNAL = 1;

/** "CHJ1" in little-endian order; the last byte is the version of the format. */
export const GROUP_MAGIC = 0x314a4843;

export interface GroupHeader {
  readonly fileNumber: number;
  readonly firstSequence: number;
  /** All frames up to and including this one were durable when the group was written. */
  readonly durableSequence: number;
  readonly incarnation: number;
  readonly frameCount: number;
  /** All frames with their headers, without the padding. */
  readonly frameBytes: number;
}

export interface FrameHeader {
  readonly checksum: number;
  readonly payloadBytes: number;
  readonly sequence: number;
  readonly stream: number;
  readonly kind: number;
  readonly origin: number;
}

/** Position of each header's checksum, and the start of the bytes that it covers. */
export const GROUP_CHECKSUM_AT = 4;
export const GROUP_CHECKED_FROM = 8;
export const FRAME_CHECKSUM_AT = 0;
export const FRAME_CHECKED_FROM = 4;

/** Writes every field except the checksum. */
export function writeGroupHeader(view: DataView, at: number, header: GroupHeader): void {
  view.setUint32(at, GROUP_MAGIC, true);
  setUint53(view, at + 8, header.fileNumber);
  setUint53(view, at + 16, header.firstSequence);
  setUint53(view, at + 24, header.durableSequence);
  view.setUint32(at + 32, header.incarnation, true);
  view.setUint32(at + 36, header.frameCount, true);
  view.setUint32(at + 40, header.frameBytes, true);
  view.setUint32(at + 44, 0, true);
}

/** Reads a group header. The caller must have verified the magic and the checksum. */
export function readGroupHeader(view: DataView, at: number): GroupHeader {
  return {
    fileNumber: getUint53(view, at + 8),
    firstSequence: getUint53(view, at + 16),
    durableSequence: getUint53(view, at + 24),
    incarnation: view.getUint32(at + 32, true),
    frameCount: view.getUint32(at + 36, true),
    frameBytes: view.getUint32(at + 40, true),
  };
}

/** Writes every field except the checksum. */
export function writeFrameHeader(view: DataView, at: number, header: Omit<FrameHeader, "checksum">): void {
  view.setUint32(at + 4, header.payloadBytes, true);
  setUint53(view, at + 8, header.sequence);
  view.setUint32(at + 16, header.stream, true);
  view.setUint16(at + 20, header.kind, true);
  view.setUint8(at + 22, header.origin);
  view.setUint8(at + 23, 0);
}

export function readFrameHeader(view: DataView, at: number): FrameHeader {
  return {
    checksum: view.getUint32(at, true),
    payloadBytes: view.getUint32(at + 4, true),
    sequence: getUint53(view, at + 8),
    stream: view.getUint32(at + 16, true),
    kind: view.getUint16(at + 20, true),
    origin: view.getUint8(at + 22),
  };
}

export function alignedToSector(sizeBytes: number): number {
  return Math.ceil(sizeBytes / SECTOR_BYTES) * SECTOR_BYTES;
}

/** Writes an integer below 2⁵³, the exact range of a double, as eight little-endian bytes. */
export function setUint53(view: DataView, at: number, value: number): void {
  view.setUint32(at, value % 0x100000000, true);
  view.setUint32(at + 4, Math.floor(value / 0x100000000), true);
}

export function getUint53(view: DataView, at: number): number {
  return view.getUint32(at, true) + view.getUint32(at + 4, true) * 0x100000000;
}

/** Name of the journal directory inside a WAL directory. */
export const JOURNAL_DIRECTORY = "journal";

const FILE_NAME = /^(\d{20})\.journal$/;

export function journalFileName(fileNumber: number): string {
  return `${String(fileNumber).padStart(20, "0")}.journal`;
}

/** Parses the number in a journal file name. Returns null for other names. */
export function journalFileNumber(name: string): number | null {
  const digits = FILE_NAME.exec(name)?.[1];
  return digits === undefined ? null : Number(digits);
}

/** Whether the entries of a directory include a journal file. */
export function hasJournalFile(names: readonly string[]): boolean {
  return names.some((name) => FILE_NAME.test(name));
}

/** Name of a file while it is being preallocated. It is discarded after a crash. */
export const UNFINISHED_FILE_NAME = "unfinished.journal";
