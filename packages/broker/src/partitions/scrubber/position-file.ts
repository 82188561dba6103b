/*
 * The file has one position per line: first the scrubber's own, then those of unrepaired corruption. Scans do not trust
 * a position, so any contents are harmless.
 */
import type { Disk } from "@chronik/wal";
import type { ScanPosition } from "@chronik/wal/internal";

const FILE = "scrubber-position";
/** The contents are cut or padded to this size, so that overwriting them needs no free space and no truncation. */
const FILE_BYTES = 4096;
const LINES = /^(\S+) (\d{1,15}) (\d{1,10})\n/gm;

/** A place in the node's data. `log` is a partition id, or any other text that sorts among those. */
export interface ScrubPosition extends ScanPosition {
  readonly log: string;
}

/** Skips malformed lines. Returns nothing if the file is missing or unreadable. */
export function readPositions(disk: Disk, dataDir: string): ScrubPosition[] {
  const bytes = new Uint8Array(FILE_BYTES);
  try {
    const file = disk.open(`${dataDir}/${FILE}`, "read");
    try {
      file.read(bytes, 0);
    } finally {
      file.close();
    }
  } catch {
    return [];
  }
  return Array.from(String.fromCharCode(...bytes).matchAll(LINES), ([, log, offset, position]) => {
    return { log: log!, offset: Number(offset), position: Number(position) };
  });
}

/** Overwrites the file without a sync. Throws the disk's error. */
export function writePositions(disk: Disk, dataDir: string, positions: readonly ScrubPosition[]): void {
  const path = `${dataDir}/${FILE}`;
  const lines = positions.map(({ log, offset, position }) => `${log} ${offset} ${position}\n`);
  const text = lines.join("").slice(0, FILE_BYTES).padEnd(FILE_BYTES);
  const file = disk.open(path, disk.exists(path) ? "open" : "create");
  try {
    file.write([Uint8Array.from(text, (character) => character.charCodeAt(0))], 0);
  } finally {
    file.close();
  }
}
