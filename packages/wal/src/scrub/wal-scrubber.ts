import { CHECKPOINT_FILE } from "../checkpoint/checkpoint.ts";
import { CHECKPOINT_COPY_FILE } from "../checkpoint/checkpoint-files.ts";
import type { Checkpointer, LogRecord } from "../checkpoint/checkpointer.ts";
import type { Journal } from "../journal/journal.ts";
import { JOURNAL_DIRECTORY } from "../journal/layout.ts";
import type { CorruptRange } from "../log/corrupt-ranges.ts";
import type { Done } from "../log/types.ts";
import type { BatchFraming, Disk } from "../ports.ts";
import type { PartitionKey } from "../replication/message.ts";
import type { Task } from "../tasks/index.ts";
import { scanCheckpoint } from "./checkpoint-scan.ts";
import { journaledCopy } from "./journaled-copy.ts";
import { type LogScanOptions, type LogVerdict, scanLog, scanSuspect } from "./log-scan.ts";
import type { ScanPosition } from "./next-batch.ts";
import type { Corruption } from "./scan.ts";

interface WalParts {
  readonly disk: Disk;
  readonly directory: string;
  readonly framing: BatchFraming;
  readonly journal: Journal;
  readonly checkpointer: Checkpointer;
  record(key: PartitionKey): LogRecord | undefined;
  checkpoint(done: Done): void;
}

/** Verifies and repairs the files of an open WAL, for the broker's scrubber. Not a stable API. */
export class WalScrubber {
  readonly #parts: WalParts;

  constructor(parts: WalParts) {
    this.#parts = parts;
  }

  /** Verifies a partition's log without taking it out of service. */
  *scrubLog(key: PartitionKey, options: LogScanOptions): Task<LogVerdict> {
    const record = this.#parts.record(key);
    return record === undefined ? "changed" : yield* scanLog(record.log, options);
  }

  /** Like {@link scrubLog}, for the batches around one place. */
  *scrubSuspect(key: PartitionKey, suspect: ScanPosition, options: LogScanOptions): Task<LogVerdict> {
    const record = this.#parts.record(key);
    return record === undefined ? "changed" : yield* scanSuspect(record.log, suspect, options);
  }

  /** Returns the journal's copy of batches that no checkpoint covers yet, or null. */
  journaledCopy(key: PartitionKey, range: CorruptRange): Uint8Array | null {
    const record = this.#parts.record(key);
    if (record === undefined || range.offset < (record.entry?.logEndOffset ?? 0)) return null;
    const { disk, framing, directory, journal } = this.#parts;
    const frames = { from: record.neededFrom, upTo: journal.durableSequence };
    const source = { disk, directory: `${directory}/${JOURNAL_DIRECTORY}`, ...frames };
    return journaledCopy(source, { stream: record.log.stream, framing }, range);
  }

  /** Verifies the part of the journal that the next startup reads. */
  scrubJournal(stepBytes: number, part: "all" | "lastFile" = "all"): Task<Corruption | null> {
    return this.#parts.journal.scrub(stepBytes, part);
  }

  /**
   * Writes a checkpoint past a corrupt journal file and removes the file. It remains if a log that is offline or waits
   * for disk space still needs it.
   */
  discardJournalFile(file: string, done: Done): void {
    this.#parts.journal.discard({ file }, (next) => this.#parts.checkpoint(next), done);
  }

  /** Verifies the checkpoint's files, which the next checkpoint replaces. */
  *scrubCheckpoint(stepBytes: number): Task<Corruption | null> {
    const { disk, directory, checkpointer } = this.#parts;
    const { ended } = checkpointer;
    const isCurrent = () => !checkpointer.running && checkpointer.ended === ended;
    const scan = (name: string) => scanCheckpoint({ disk, path: `${directory}/${name}`, stepBytes, isCurrent });
    return (yield* scan(CHECKPOINT_FILE)) ?? (yield* scan(CHECKPOINT_COPY_FILE));
  }
}
