import { type DirectoryOption, directoryOf } from "../directory-option.ts";
import { CorruptionError } from "../errors.ts";
import { sizeOf } from "../file-io.ts";
import { requireOptions, requireVisitor } from "../input/options.ts";
import { requireDisk } from "../input/ports.ts";
import { requireIntegerIn } from "../input/values.ts";
import {
  alignedToSector,
  CONTROL_CLOSE,
  CONTROL_RELEASE,
  CONTROL_RESUME,
  FRAME_HEADER_BYTES,
  GROUP_HEADER_BYTES,
  getUint53,
  journalFileName,
  journalFileNumber,
  ORIGIN_JOURNAL,
  readFrameHeader,
  UNFINISHED_FILE_NAME,
} from "../journal/layout.ts";
import { type JournalGroup, type JournalScan, scanJournal } from "../journal/scan.ts";
import type { Disk } from "../ports.ts";

/**
 * The role of a journal file:
 * - `active`: currently appended to.
 * - `filled`: full and still needed.
 * - `ready`: preallocated and empty.
 * - `released`: no longer needed, to be recycled.
 * - `torn`: starts with an unacknowledged group that the next startup discards.
 * - `unfinished`: being created.
 * - `unknown`: cannot be determined because the journal is corrupt.
 */
export type JournalFileRole = "filled" | "active" | "ready" | "released" | "torn" | "unfinished" | "unknown";

/** One file in a journal's directory. */
export interface JournalFileReport {
  readonly file: string;
  readonly sizeBytes: number;
  readonly role: JournalFileRole;
  /** Sequence number of the first frame, or null if there is no readable frame. */
  readonly firstSequence: number | null;
}

/** A group: the frames that one datasync made durable. */
export interface JournalGroupReport {
  readonly file: string;
  readonly position: number;
  /** Includes the header and padding. */
  readonly sizeBytes: number;
  readonly firstSequence: number;
  readonly frameCount: number;
  /** All frames up to and including this one were durable when the group was written. */
  readonly durableSequence: number;
  /** Incremented each time the journal is opened. */
  readonly incarnation: number;
}

/** An internal frame: the journal was reopened, released everything below `sequence`, or was closed. */
export type JournalControl =
  { readonly kind: "resume" | "close" } | { readonly kind: "release"; readonly sequence: number };

/** One frame of a journal, with its location and its undecoded payload. */
export interface JournalFrameReport {
  readonly file: string;
  /** Position of the frame header. */
  readonly position: number;
  readonly sequence: number;
  readonly stream: number;
  readonly kind: number;
  /** Null for frames appended by the journal's owner. */
  readonly control: JournalControl | null;
  /** Valid during the call only. */
  readonly payload: Uint8Array;
}

/** How the journal ends: cleanly closed, open (in use or killed) after a complete group, or with a torn group. */
export type JournalEnd =
  | { readonly kind: "closed" | "open" }
  | {
      readonly kind: "torn";
      readonly file: string;
      readonly position: number;
      readonly firstSequence: number;
      readonly frameCount: number;
    };

/** The result of {@link inspectJournal}: the files, how the journal ends, and any corruption. */
export interface JournalReport {
  readonly files: readonly JournalFileReport[];
  readonly groups: number;
  readonly frames: number;
  /** 0 if there are no frames. */
  readonly lastSequence: number;
  /** Null if the journal is corrupt. */
  readonly end: JournalEnd | null;
  /** Corruption that prevents opening this journal, or null. */
  readonly damage: CorruptionError | null;
}

/** Callbacks that receive the groups and frames that {@link inspectJournal} reads. */
export interface JournalVisitor {
  /** Called for each group of frames that were synced together. */
  group?(group: JournalGroupReport): void;
  /** Called for each frame. */
  frame?(frame: JournalFrameReport): void;
}

/** Selects the journal that {@link inspectJournal} reads. */
export interface InspectJournalOptions extends DirectoryOption {
  readonly disk: Disk;
  /** The journal directory. */
  readonly directory: string;
  /** First sequence number that the owner needs. Files entirely below it are skipped. By default all are read. */
  readonly from?: number | undefined;
}

/**
 * Reads a journal as recovery would and verifies every checksum, without changing anything. Corruption stops the scan
 * and is reported, not thrown.
 *
 * If the journal is in use, its last group may appear torn and corruption may be reported spuriously. Retry to confirm.
 *
 * @throws The disk's error if a file cannot be read, including `ENOENT` after a concurrent rename.
 */
export function inspectJournal(inspection: InspectJournalOptions, visitor: JournalVisitor = {}): JournalReport {
  requireOptions("the options of inspectJournal", inspection, ["disk", "directory", "from"]);
  const { disk, from } = inspection;
  requireDisk(disk);
  if (from !== undefined) requireIntegerIn("from", from, 0);
  requireVisitor(visitor, ["group", "frame"]);
  const directory = directoryOf(inspection);
  let groups = 0;
  let frames = 0;
  let lastSequence = 0;
  const onGroup = (group: JournalGroup): void => {
    const { header } = group;
    groups++;
    frames += header.frameCount;
    lastSequence = header.firstSequence + header.frameCount - 1;
    visitor.group?.(groupReport(directory, group));
    if (visitor.frame) visitFrames(directory, group, (frame) => visitor.frame!(frame));
  };
  let scan: JournalScan | null = null;
  let corruption: CorruptionError | null = null;
  try {
    scan = scanJournal({ disk, directory, from, onGroup }, () => {});
  } catch (error) {
    if (!(error instanceof CorruptionError)) throw error;
    corruption = error;
  }
  const end = scan && endOf(directory, scan);
  return { files: filesOf(disk, directory, scan), groups, frames, lastSequence, end, damage: corruption };
}

function groupReport(directory: string, { fileNumber, position, header }: JournalGroup): JournalGroupReport {
  const { firstSequence, frameCount, durableSequence, incarnation } = header;
  const file = `${directory}/${journalFileName(fileNumber)}`;
  const sizeBytes = alignedToSector(GROUP_HEADER_BYTES + header.frameBytes);
  return { file, position, sizeBytes, firstSequence, frameCount, durableSequence, incarnation };
}

function visitFrames(directory: string, group: JournalGroup, visit: (frame: JournalFrameReport) => void): void {
  const { bytes, header } = group;
  const file = `${directory}/${journalFileName(group.fileNumber)}`;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  let at = GROUP_HEADER_BYTES;
  for (let count = 0; count < header.frameCount; count++) {
    const { sequence, stream, kind, origin, payloadBytes } = readFrameHeader(view, at);
    const payload = bytes.subarray(at + FRAME_HEADER_BYTES, at + FRAME_HEADER_BYTES + payloadBytes);
    const control = origin === ORIGIN_JOURNAL ? controlOf(kind, payload) : null;
    visit({ file, position: group.position + at, sequence, stream, kind, control, payload });
    at += FRAME_HEADER_BYTES + payloadBytes;
  }
}

function controlOf(kind: number, payload: Uint8Array): JournalControl | null {
  if (kind === CONTROL_RESUME) return { kind: "resume" };
  if (kind === CONTROL_CLOSE) return { kind: "close" };
  if (kind !== CONTROL_RELEASE) return null;
  const view = new DataView(payload.buffer, payload.byteOffset, payload.byteLength);
  return { kind: "release", sequence: getUint53(view, 0) };
}

function endOf(directory: string, { shutdownMarker, torn }: JournalScan): JournalEnd {
  if (torn === null) return { kind: shutdownMarker === null ? "open" : "closed" };
  const { firstSequence, frameCount } = torn.header;
  const file = `${directory}/${journalFileName(torn.fileNumber)}`;
  return { kind: "torn", file, position: torn.position, firstSequence, frameCount };
}

function filesOf(disk: Disk, directory: string, scan: JournalScan | null): JournalFileReport[] {
  const files: JournalFileReport[] = [];
  for (const name of disk.list(directory)) {
    const number = journalFileNumber(name);
    if (number === null && name !== UNFINISHED_FILE_NAME) continue;
    const file = `${directory}/${name}`;
    const role = number === null ? "unfinished" : roleOf(number, scan);
    const firstSequence = (number !== null && scan?.firsts.get(number)?.firstSequence) || null;
    files.push({ file, sizeBytes: sizeOf(disk, file), role, firstSequence });
  }
  return files;
}

function roleOf(number: number, scan: JournalScan | null): JournalFileRole {
  if (scan === null) return "unknown";
  if (number === scan.files.at(-1)?.number) return "active";
  if (scan.files.some((file) => file.number === number)) return "filled";
  if (scan.olderFiles.includes(number)) return "released";
  if (scan.tornFiles.includes(number)) return "torn";
  // This includes files created during the scan, which are also empty.
  return "ready";
}
