/**
 * A journal on its own device can be restored without the rest of the WAL, and would then silently lack acknowledged
 * frames. If the WAL directory has the file `journal.end`, the WAL therefore records the journal's durable sequence
 * number in it. The file is a lower bound: it lags behind, is not synced, and counts as 0 if it is empty or torn.
 */
import { CorruptionError } from "../errors.ts";
import { readFile, withFile } from "../file-io.ts";
import type { Disk, EventLog, TimerHandle, Timers } from "../ports.ts";
import { asciiBytes, asciiText, withChecksum, withoutChecksum } from "../text.ts";
import { JOURNAL_DIRECTORY, journalFileName } from "./layout.ts";
import type { JournalScan } from "./scan.ts";

export const JOURNAL_END_FILE = "journal.end";
/** The file has a fixed size, so that overwriting it needs no free disk space. */
const FILE_BYTES = 32;
const INTERVAL_MS = 100;

/** Returns the recorded sequence number, or null if this WAL does not record it. */
export function recordedJournalEnd(disk: Disk, directory: string): number | null {
  const path = `${directory}/${JOURNAL_END_FILE}`;
  return disk.exists(path) ? Number(withoutChecksum(asciiText(readFile(disk, path)).trimEnd()) ?? 0) : null;
}

/**
 * Returns a function that throws a `CorruptionError` if the scanned journal is older or newer than the directory.
 *
 * @param end See {@link recordedJournalEnd}. It must be read before the scan, because a running node advances it.
 */
export function journalAgeCheck(
  directory: string,
  end: number | null,
  replayFrom: number,
): (scan: JournalScan) => void {
  const reject = (reason: string): never => {
    const file = `${directory}/${JOURNAL_DIRECTORY}`;
    const error = new CorruptionError("journalDamaged", { file, position: 0 }, reason);
    error.message = `${file} cannot be used: ${reason}`;
    throw error;
  };
  return ({ lastSequence, released, torn }) => {
    if (end === null) return;
    if (lastSequence < end) {
      const ending = `ends at sequence number ${lastSequence} instead of ${end}`;
      // A group with a corrupt header looks like no group at all.
      if (torn === null) return reject(`it is stale, or its end is corrupt: it ${ending}`);
      const file = `${directory}/${JOURNAL_DIRECTORY}/${journalFileName(torn.fileNumber)}`;
      const reason = `the last group is unreadable, so the journal ${ending}`;
      throw new CorruptionError("journalDamaged", { file, position: torn.position }, reason);
    }
    if (released > replayFrom) reject(`it is newer than the checkpoint in ${directory}`);
  };
}

interface JournalEndInit {
  readonly disk: Disk;
  readonly directory: string;
  readonly timers: Timers;
  readonly log: EventLog;
}

/** Writes the file at once after a pause, and at most once per interval under load. */
export class JournalEnd {
  readonly #init: JournalEndInit;
  #sequence = 0;
  #timer: TimerHandle | null = null;
  #hasFailed = false;

  constructor(init: JournalEndInit) {
    this.#init = init;
  }

  advance(sequence: number): void {
    this.#sequence = sequence;
    if (this.#timer !== null) return;
    this.#write();
    this.#timer = this.#init.timers.set(INTERVAL_MS, () => {
      this.#timer = null;
      if (this.#sequence > sequence) this.advance(this.#sequence);
    });
  }

  close(): void {
    if (this.#timer === null) return;
    this.#timer.cancel();
    this.#write();
  }

  #write(): void {
    const { disk, directory, log } = this.#init;
    const path = `${directory}/${JOURNAL_END_FILE}`;
    const bytes = asciiBytes(withChecksum(`${this.#sequence}`).padEnd(FILE_BYTES));
    try {
      withFile(disk, path, "open", (file) => file.write([bytes], 0));
      this.#hasFailed = false;
    } catch (error) {
      const fields = { file: path, error: (error as Error).message };
      if (!this.#hasFailed) log("warn", "cannot write the file that detects a stale journal", fields);
      this.#hasFailed = true;
    }
  }
}
