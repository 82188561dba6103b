import {
  DELAY,
  DURATION,
  type NumberRule,
  numericOptions,
  POSITIVE_SIZE,
  rejectMisplaced,
  SIZE,
} from "./input/options.ts";
import { requireObject } from "./input/values.ts";
import { FRAME_HEADER_BYTES } from "./journal/layout.ts";
import { JOURNAL_OPTION_NAMES, type JournalOptions, journalOptions } from "./journal/options.ts";
import { checkedSettings, LOG_SETTING_NAMES } from "./log/settings.ts";
import type { LogSettings } from "./log/types.ts";

const MiB = 1024 * 1024;
/** More than the frame that a checkpoint itself appends, which would otherwise trigger the next one. */
const CHECKPOINT_BYTES_MIN = FRAME_HEADER_BYTES + 9;

/** Tuning options of a WAL: checkpoints, memory, open files, and the settings of its journal and logs. */
export interface WalOptions {
  /**
   * Bytes appended to the journal that trigger a checkpoint. With few logs, one starts earlier: after about a sixteenth
   * of both this and `checkpointIntervalMs`. Default 256 MiB, or a sixteenth of the free disk space if that is less.
   */
  readonly checkpointBytes: number;
  /**
   * Interval between checkpoints, if anything changed. If hundreds of logs have changed, one more checkpoint per interval
   * starts when appends pause. Default 60,000 ms.
   */
  readonly checkpointIntervalMs: number;
  /**
   * Timeout for the final checkpoint on close. That checkpoint only saves a replay at the next startup, and it syncs
   * several files per log, which is slow with thousands of logs on a busy disk. Default 3,000 ms.
   */
  readonly closingCheckpointMsMax: number;
  /**
   * Bytes appended to a log before a checkpoint snapshots its derived state again. The final checkpoint on close always
   * does. Default 1 MiB.
   */
  readonly stateSnapshotBytes: number;
  /**
   * Unsynced bytes at which a segment is synced out of turn. Otherwise one segment is synced for each sixteenth of this
   * that the journal writes. Default 8 MiB: less reduces throughput, and at 32 MiB appends wait for these syncs.
   */
  readonly writebackBytes: number;
  /**
   * Memory for appends that are not written to their segments yet, across all logs. They are written in chunks on
   * another thread, at least once a second. Default 32 MiB. 0 writes each append synchronously.
   */
  readonly writeBehindBytes?: number;
  /**
   * Maximum number of open partition files. If most are dirty, writes to other files wait for a sync. Default 3,000.
   */
  readonly filesOpenMax: number;
  /** Memory for appends to logs that wait for an open file. Beyond it, they are rejected. Default 64 MiB. */
  readonly awaitingFilesBytes?: number;
  /**
   * Written data is assumed to be in the page cache, and is read synchronously, until this many more bytes were written
   * or read across all logs. Older data is read on another thread. Default 128 MiB.
   */
  readonly recentBytes: number;
  /**
   * Memory for the newest batches of logs whose readers keep up, across all logs. Only reads with `isShared` use it.
   * Default 8 MiB. 0 turns it off.
   */
  readonly tailBytes?: number;
  /**
   * Bytes verified or written per event loop turn ahead of a large append. Applies to batches of more than four times
   * this size. Default 1 MiB.
   */
  readonly sliceBytes: number;
  /**
   * If one log appends at least this much within a journal group, the data goes only to its segment and the journal
   * records the location. Smaller appends go to both, because syncing many logs is slower than writing twice. Default
   * 192 KiB. `Infinity` journals everything, as does a WAL without `OpenWalOptions.beforeInPlace`.
   */
  readonly inPlaceBytesMin: number;
  /** Retry interval for writes that wait for disk space. Default 1,000 ms. */
  readonly diskFullRetryMs: number;
  readonly journal: Partial<JournalOptions>;
  /** Default settings of all logs. */
  readonly log: Partial<LogSettings>;
}

const RULES: Record<Exclude<keyof WalOptions, "journal" | "log">, NumberRule> = {
  checkpointBytes: SIZE,
  checkpointIntervalMs: DURATION,
  closingCheckpointMsMax: DURATION,
  stateSnapshotBytes: SIZE,
  writebackBytes: SIZE,
  writeBehindBytes: SIZE,
  filesOpenMax: POSITIVE_SIZE,
  awaitingFilesBytes: SIZE,
  recentBytes: SIZE,
  tailBytes: SIZE,
  sliceBytes: POSITIVE_SIZE,
  inPlaceBytesMin: SIZE,
  diskFullRetryMs: DELAY,
};

export const WAL_OPTION_NAMES: readonly string[] = [...Object.keys(RULES), "journal", "log"];

/** Checks the options and fills in the defaults. */
export function walOptions(given: Partial<WalOptions> = {}): Required<WalOptions> {
  requireObject("the tuning options", given);
  const options = numericOptions("the tuning options", given, RULES, ["journal", "log"]);
  rejectMisplaced(given, "log", LOG_SETTING_NAMES);
  const ofJournal = JOURNAL_OPTION_NAMES.filter((name) => !(name in RULES));
  rejectMisplaced(given, "journal", ofJournal);
  return {
    checkpointBytes: Math.max(CHECKPOINT_BYTES_MIN, options.checkpointBytes ?? 256 * MiB),
    checkpointIntervalMs: options.checkpointIntervalMs ?? 60_000,
    closingCheckpointMsMax: options.closingCheckpointMsMax ?? 3000,
    stateSnapshotBytes: options.stateSnapshotBytes ?? MiB,
    writebackBytes: options.writebackBytes ?? 8 * MiB,
    writeBehindBytes: options.writeBehindBytes ?? 32 * MiB,
    filesOpenMax: options.filesOpenMax ?? 3000,
    awaitingFilesBytes: options.awaitingFilesBytes ?? 64 * MiB,
    recentBytes: options.recentBytes ?? 128 * MiB,
    tailBytes: options.tailBytes ?? 8 * MiB,
    sliceBytes: options.sliceBytes ?? MiB,
    inPlaceBytesMin: options.inPlaceBytesMin ?? 192 * 1024,
    diskFullRetryMs: options.diskFullRetryMs ?? 1000,
    journal: journalOptions(given.journal),
    log: checkedSettings(given.log),
  };
}
