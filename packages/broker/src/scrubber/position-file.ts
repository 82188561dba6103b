import type { Disk } from "@chronik/wal";
import type { ScanPosition } from "@chronik/wal/internal";

const FILE = "scrubber.position";
/** The contents are padded to this size, so that overwriting them needs no free space and no truncation. */
const FILE_BYTES = 128;
const CONTENTS = /^(\S+) (\d{1,15}) (\d{1,10}) *\n/;

/** Where the scrubber is. `log` is a partition id, or any other text that sorts among those. */
export interface ScrubPosition extends ScanPosition {
  readonly log: string;
}

/** Returns null if the file is missing, unreadable or malformed. Scans do not trust the position, so any is harmless. */
export function readPosition(disk: Disk, dataDir: string): ScrubPosition | null {
  const bytes = new Uint8Array(FILE_BYTES);
  try {
    const file = disk.open(`${dataDir}/${FILE}`, "read");
    try {
      file.read(bytes, 0);
    } finally {
      file.close();
    }
  } catch {
    return null;
  }
  const match = CONTENTS.exec(String.fromCharCode(...bytes));
  return match && { log: match[1]!, offset: Number(match[2]), position: Number(match[3]) };
}

/** Overwrites the file without a sync. Throws the disk's error. */
export function writePosition(disk: Disk, dataDir: string, { log, offset, position }: ScrubPosition): void {
  const path = `${dataDir}/${FILE}`;
  const text = `${`${log} ${offset} ${position}`.padEnd(FILE_BYTES - 1)}\n`;
  const file = disk.open(path, disk.exists(path) ? "open" : "create");
  try {
    file.write([Uint8Array.from(text, (character) => character.charCodeAt(0))], 0);
  } finally {
    file.close();
  }
}
