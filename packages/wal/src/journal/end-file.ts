/**
 * Records how far a journal is durable, in a separate file. A journal cannot prove its own end: if its last file is
 * deleted or its last write is corrupt, it looks as if those writes had never happened. A Raft voter would then help to
 * elect a leader that lacks the entries that it had acknowledged.
 *
 * The file is never synced, so no acknowledgment waits for a second device write. After a power failure it may be
 * behind or corrupt, and then proves less or nothing. It is never ahead, because it is written after the journal's
 * sync.
 */
import { CorruptionError, isShortage } from "../errors.ts";
import { readFile } from "../file-io.ts";
import type { Disk, DiskFile } from "../ports.ts";
import { asciiBytes, asciiText, withChecksum, withoutChecksum } from "../text.ts";

export const DURABLE_END_FILE = "journal.durable";

/** Fixed, so that overwriting the file needs no free disk space. */
const FILE_BYTES = 32;

export class EndFile {
  readonly #disk: Disk;
  readonly #path: string;
  #file: DiskFile | null = null;
  #sequence: number;

  constructor(disk: Disk, path: string) {
    this.#disk = disk;
    this.#path = path;
    const text = disk.exists(path) ? asciiText(readFile(disk, path)).trim() : "";
    this.#sequence = Number(withoutChecksum(text) ?? 0);
  }

  /** @throws CorruptionError if the journal in `directory` ends before the recorded sequence number. */
  check(directory: string, lastSequence: number): void {
    if (lastSequence >= this.#sequence) return;
    const reason =
      `its last writes are missing or corrupt: it ends at sequence number ${lastSequence}, ` +
      `but ${this.#path} records ${this.#sequence}`;
    throw new CorruptionError("journalDamaged", { file: directory, position: 0 }, reason);
  }

  /** Throws the disk's error, unless the disk is full or no descriptor is free. */
  advance(sequence: number): void {
    if (sequence <= this.#sequence) return;
    try {
      this.#file ??= this.#disk.open(this.#path, this.#disk.exists(this.#path) ? "open" : "create");
      this.#file.write([asciiBytes(withChecksum(`${sequence}`).padEnd(FILE_BYTES))], 0);
      this.#sequence = sequence;
    } catch (error) {
      // The journal must work on a full disk. The file stays behind until a later call succeeds.
      if (!isShortage(error)) throw error;
    }
  }

  close(): void {
    this.#file?.close();
    this.#file = null;
  }
}
