/**
 * A journal on its own device can be restored without the rest of the WAL, and would then silently lack acknowledged
 * frames. If the WAL directory has the file `journal.end`, the WAL therefore records the journal's durable sequence
 * number in it. The file is a lower bound: it lags behind, and counts as 0 if it is empty.
 *
 * The rest can also be restored without the journal. Each number is therefore repeated in `journal/confirmed.end` once
 * it is durable in `journal.end`, so a lower number in `journal.end` proves that the WAL directory is stale.
 *
 * A journal inside the WAL directory cannot prove its own end either: after a crash, a deleted last file or a corrupt
 * last group looks like a write that never happened. For that, the number can be kept in `journal.durable` instead.
 * This file is never synced, so it costs no device write that an acknowledgment would wait for.
 *
 * Corruption of the last group therefore goes unreported if a crash follows within `INTERVAL_MS`, or if the power fails
 * before the kernel has written `journal.durable` back. Likewise, a stale copy of a journal device is not detected if
 * it has everything up to the recorded number, or if `journal.end` has been deleted.
 */
import type { StoredCheckpoint } from "../checkpoint/checkpoint-files.ts";
import { CorruptionError, isDataLoss } from "../errors.ts";
import { readFile, withFile } from "../file-io.ts";
import type { PendingWrite } from "../pending-write.ts";
import type { Disk, EventLog, TimerHandle, Timers } from "../ports.ts";
import { asciiBytes, asciiText, withChecksum, withoutChecksum } from "../text.ts";
import { DURABLE_END_FILE } from "./end-file.ts";
import { firstStream } from "./first-stream.ts";
import { JOURNAL_DIRECTORY, journalFileName } from "./layout.ts";
import type { JournalScan } from "./scan.ts";

export const JOURNAL_END_FILE = "journal.end";
/** In the journal's directory. */
export const CONFIRMED_END_FILE = "confirmed.end";
/** The files have a fixed size, so that overwriting them needs no free disk space. */
export const END_FILE_BYTES = 32;
const INTERVAL_MS = 100;
const SYNC = "sync";

/** The sequence numbers in the two files. Each is NaN if its file is corrupt. */
export interface RecordedJournalEnd {
  readonly end: number;
  readonly confirmed: number;
}

/** Returns null if this WAL does not record the end of its journal. */
export function recordedJournalEnd(disk: Disk, directory: string): RecordedJournalEnd | null {
  const path = `${directory}/${JOURNAL_END_FILE}`;
  if (!disk.exists(path)) return null;
  // Read first, because a running node advances it last.
  const confirmed = disk.exists(confirmedPathOf(directory)) ? readSequence(disk, confirmedPathOf(directory)) : 0;
  return { end: readSequence(disk, path), confirmed };
}

/** Reads `journal.durable`. It counts as 0 if it is corrupt, which a power failure can cause. */
function unsyncedJournalEnd(disk: Disk, directory: string): RecordedJournalEnd | null {
  const path = `${directory}/${DURABLE_END_FILE}`;
  if (!disk.exists(path)) return null;
  try {
    return { end: readSequence(disk, path) || 0, confirmed: 0 };
  } catch (error) {
    if (!isDataLoss(error)) throw error;
    return null;
  }
}

function confirmedPathOf(directory: string): string {
  return `${directory}/${JOURNAL_DIRECTORY}/${CONFIRMED_END_FILE}`;
}

function readSequence(disk: Disk, path: string): number {
  // A power failure can leave zeros in a file that was growing.
  const text = asciiText(readFile(disk, path)).replaceAll("\0", "").trim();
  return text === "" ? 0 : Number(withoutChecksum(text) ?? Number.NaN);
}

/**
 * Returns a function that throws a `CorruptionError` if the scanned journal is older or newer than the directory.
 * Call this before the scan, because a running node advances the recorded end.
 */
export function journalAgeCheck(
  disk: Disk,
  directory: string,
  { checkpoint, mainProblem }: StoredCheckpoint,
): (scan: JournalScan) => void {
  const { replayFrom } = checkpoint;
  const first = firstStream(disk, directory, checkpoint);
  const recorded = recordedJournalEnd(disk, directory) ?? unsyncedJournalEnd(disk, directory);
  const reject = (reason: string): never => {
    const file = `${directory}/${JOURNAL_DIRECTORY}`;
    const error = new CorruptionError("journalDamaged", { file, position: 0 }, reason);
    error.message = `${file} cannot be used: ${reason}`;
    throw error;
  };
  return ({ lastSequence, released, lowestStream, torn }) => {
    if (lowestStream < first) reject("it was written before the logs were rebuilt");
    if (mainProblem !== null && released > replayFrom) throw mainProblem;
    if (recorded === null) return;
    const { end, confirmed } = recorded;
    if (Number.isNaN(end + confirmed)) {
      const file = Number.isNaN(end) ? `${directory}/${JOURNAL_END_FILE}` : confirmedPathOf(directory);
      reject(
        `${file} is corrupt; if neither directory was restored from a copy, delete that file, which loses nothing`,
      );
    }
    if (lastSequence < end) {
      const ending = `ends at sequence number ${lastSequence} instead of ${end}`;
      // A group with a corrupt header looks like no group at all.
      if (torn === null) return reject(`it is stale, or its end is corrupt: it ${ending}`);
      const file = `${directory}/${JOURNAL_DIRECTORY}/${journalFileName(torn.fileNumber)}`;
      const reason = `the last group is unreadable, so the journal ${ending}`;
      throw new CorruptionError("journalDamaged", { file, position: torn.position }, reason);
    }
    if (released > replayFrom) reject(`it is newer than the checkpoint in ${directory}`);
    if (end > 0 && end < confirmed) reject(`it is newer than ${directory}, which is a stale copy`);
  };
}

interface JournalEndInit {
  readonly disk: Disk;
  readonly directory: string;
  readonly timers: Timers;
  readonly log: EventLog;
  /** Whether to write `journal.end` rather than `journal.durable`. */
  readonly syncs: boolean;
}

/** Writes the file at once after a pause, and at most once per interval under load. */
export class JournalEnd {
  readonly #init: JournalEndInit;
  #sequence = 0;
  #timer: TimerHandle | null = null;
  #written = 0;
  /** The sync in flight, with the sequence number that it covers. */
  #sync: PendingWrite | null = null;
  #isClosed = false;
  /** The operations that failed the last time: the write of a file, by its path, or the sync. */
  readonly #failed = new Set<string>();

  constructor(init: JournalEndInit) {
    this.#init = init;
  }

  get pendingWrite(): PendingWrite | null {
    return this.#sync;
  }

  advance(sequence: number): void {
    this.#sequence = sequence;
    if (this.#timer !== null) return;
    this.#record();
    if (this.#init.syncs) this.#confirm();
    this.#timer = this.#init.timers.set(INTERVAL_MS, () => {
      this.#timer = null;
      if (this.#sequence > sequence) this.advance(this.#sequence);
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    // An earlier release, which does not know this file, may replace the journal and start its numbers again.
    if (!this.#init.syncs) this.#write(this.#path, 0);
    else if (this.#timer !== null) this.#record();
  }

  get #path(): string {
    return `${this.#init.directory}/${this.#init.syncs ? JOURNAL_END_FILE : DURABLE_END_FILE}`;
  }

  #record(): void {
    if (this.#write(this.#path, this.#sequence)) this.#written = this.#sequence;
  }

  #confirm(): void {
    if (this.#sync !== null) return;
    const sequence = this.#written;
    try {
      const file = this.#init.disk.open(this.#path, "open");
      this.#sync = { directory: this.#init.directory, sequence };
      file.datasync((error) => {
        this.#sync = null;
        file.close();
        if (this.#isClosed) return;
        if (error !== null) return this.#warn(this.#path, error, SYNC);
        this.#failed.delete(SYNC);
        this.#write(confirmedPathOf(this.#init.directory), sequence);
        if (this.#written > sequence) this.#confirm();
      });
    } catch (error) {
      this.#warn(this.#path, error as Error, SYNC);
    }
  }

  #write(path: string, sequence: number): boolean {
    const { disk } = this.#init;
    const bytes = asciiBytes(withChecksum(`${sequence}`).padEnd(END_FILE_BYTES));
    try {
      withFile(disk, path, disk.exists(path) ? "open" : "create", (file) => file.write([bytes], 0));
      this.#failed.delete(path);
      return true;
    } catch (error) {
      this.#warn(path, error as Error);
      return false;
    }
  }

  #warn(file: string, { message }: Error, operation = file): void {
    if (this.#failed.has(operation)) return;
    this.#failed.add(operation);
    this.#init.log("warn", "cannot write a file that detects a stale or incomplete journal", { file, error: message });
  }
}
