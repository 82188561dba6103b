import { type LocatedBatch, ProtocolError, readBatches } from "@chronik/kafka-protocol";
import type { SeededRandom, SimDisk } from "@chronik/wal/testing";

/* Silent disk corruption (bit rot). Picks faults in journals and segments that a node must be able to detect. */

export const DATA_DIR = "/data";
const JOURNAL_DIR = `${DATA_DIR}/journal`;
const RAFT_DIR = `${DATA_DIR}/raft`;
/** A snapshot is located by this many of its first bytes, which fit in one frame. */
const SNAPSHOT_PREFIX_BYTES = 1024;
/** Journal groups start at multiples of this size, with a magic number, a checksum and the file number. */
const SECTOR_BYTES = 512;
const FILE_NUMBER_AT = 8;
/** At least this many groups must follow the corruption, or it is indistinguishable from a torn tail. */
const GROUPS_AFTER = 2;

/** Flipped bits in a file. */
export interface BitFlip {
  readonly path: string;
  readonly position: number;
  readonly mask: number;
}

/** Corruption of a segment, which is detected on a read or at startup. */
export type SegmentCorruption = BitFlip | { readonly path: string; readonly lost: "end" | "all" };

/** Picks a corruption for a segment of one of the node's logs. Returns null if they are all empty. */
export function pickSegmentCorruption(disk: SimDisk, random: SeededRandom): SegmentCorruption | null {
  const paths = logFiles(disk, ".log");
  if (paths.length === 0) return null;
  const path = random.pick(paths);
  if (random.chance(0.3)) return { path, lost: random.pick(["end", "all"]) };
  return pickBatchBit(disk, path, random);
}

/** Picks a bit in a segment other than the last of its log. Returns null if there is none. */
export function pickSealedCorruption(disk: SimDisk, random: SeededRandom): BitFlip | null {
  const directoryOf = (path = "") => path.slice(0, path.lastIndexOf("/"));
  const paths = logFiles(disk, ".log").filter((path, at, all) => directoryOf(path) === directoryOf(all[at + 1]));
  return paths.length === 0 ? null : pickBatchBit(disk, random.pick(paths), random);
}

function pickBatchBit(disk: SimDisk, path: string, random: SeededRandom): BitFlip | null {
  const batches = completeBatches(disk.contents(path));
  if (batches.length === 0) return null;
  const { header, position } = random.pick(batches);
  return { path, position: position + random.below(header.sizeBytes), mask: 1 << random.below(8) };
}

/** Picks a bit in an offset index or a time index. Returns null if they are all empty. */
export function pickIndexCorruption(disk: SimDisk, random: SeededRandom): BitFlip | null {
  const paths = logFiles(disk, "index");
  if (paths.length === 0) return null;
  const path = random.pick(paths);
  return { path, position: random.below(disk.contents(path).length), mask: 1 << random.below(8) };
}

/** Lists the files of all partition logs that have this suffix and are not empty. */
function logFiles(disk: SimDisk, suffix: string): string[] {
  return disk
    .list(DATA_DIR)
    .filter((name) => /-\d+$/.test(name))
    .flatMap((directory) => disk.list(`${DATA_DIR}/${directory}`).map((name) => `${DATA_DIR}/${directory}/${name}`))
    .filter((path) => path.endsWith(suffix) && disk.contents(path).length > 0);
}

/** Stops at a large batch that is still being written, because its header is written last. */
export function completeBatches(bytes: Uint8Array): LocatedBatch[] {
  const batches: LocatedBatch[] = [];
  try {
    for (const batch of readBatches(bytes)) batches.push(batch);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
  return batches;
}

/** Applies the corruption. The returned function reports whether it may still be present and undetected. */
export function corruptSegment(disk: SimDisk, rot: SegmentCorruption, random: SeededRandom): () => boolean {
  const { path } = rot;
  if ("lost" in rot) {
    const bytes = disk.contents(path);
    if (rot.lost === "all") disk.remove(path);
    else disk.place(path, bytes.subarray(0, random.below(bytes.length)));
    // Startup detects this.
    return () => false;
  }
  disk.rot(path, rot.position, rot.mask);
  const corruptByte = disk.contents(path)[rot.position];
  return () => disk.exists(path) && disk.contents(path)[rot.position] === corruptByte;
}

/** Picks a durable position in the middle of a node's journal. Returns null if there is none yet. */
export function pickJournalCorruption(disk: SimDisk, random: SeededRandom): BitFlip | null {
  const candidates = journalFiles(disk, JOURNAL_DIR).flatMap(({ path, groups }) =>
    groups.slice(0, -GROUPS_AFTER).map((position) => ({ path, position })),
  );
  if (candidates.length === 0) return null;
  const { path, position } = random.pick(candidates);
  return { path, position: position + random.below(SECTOR_BYTES), mask: 1 << random.below(8) };
}

/**
 * Picks a bit in any group of the metadata log's journal, often a recent one. The last group counts, because a node
 * records separately how far it has written. Returns null if there is no group yet.
 */
export function pickRaftCorruption(disk: SimDisk, random: SeededRandom): BitFlip | null {
  const all = journalFiles(disk, RAFT_DIR).flatMap(({ path, groups }) =>
    groups.map((position) => ({ path, position })),
  );
  if (all.length === 0) return null;
  const { path, position } = random.pick(all.slice(-random.pick([2, 10, all.length])));
  const sector = disk.contents(path).subarray(position, position + SECTOR_BYTES);
  return { path, position: position + random.below(writtenBytes(sector)), mask: 1 << random.below(8) };
}

/** Journals are preallocated, so trailing zeros do not count. */
export function writtenBytes(bytes: Uint8Array): number {
  return bytes.findLastIndex((byte) => byte !== 0) + 1;
}

/** Picks a bit in the stored copy of a metadata snapshot. Returns null if it is empty or not stored yet. */
export function pickSnapshotCorruption(disk: SimDisk, snapshot: Uint8Array, random: SeededRandom): BitFlip | null {
  const prefix = snapshot.subarray(0, SNAPSHOT_PREFIX_BYTES);
  if (prefix.length === 0) return null;
  for (const { path } of journalFiles(disk, RAFT_DIR).toReversed()) {
    const position = Buffer.from(disk.contents(path)).indexOf(prefix);
    if (position >= 0) return { path, position: position + random.below(prefix.length), mask: 1 << random.below(8) };
  }
  return null;
}

/** Lists a journal's files, oldest first, with the positions of their groups. */
function journalFiles(disk: SimDisk, directory: string): { path: string; groups: number[] }[] {
  const names = disk.list(directory).filter((name) => /^\d+\.journal$/.test(name));
  return names.sort().map((name) => {
    const path = `${directory}/${name}`;
    return { path, groups: groupPositions(disk.contents(path), Number.parseInt(name, 10)) };
  });
}

/** Returns the positions of the groups that were written under the file's current number. */
function groupPositions(bytes: Uint8Array, fileNumber: number): number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  if (bytes.length < SECTOR_BYTES) return [];
  const magic = view.getUint32(0, true);
  const positions: number[] = [];
  for (let position = 0; position + SECTOR_BYTES <= bytes.length; position += SECTOR_BYTES) {
    const number = view.getUint32(position + FILE_NUMBER_AT, true);
    if (magic !== 0 && view.getUint32(position, true) === magic && number === fileNumber) positions.push(position);
  }
  return positions;
}
