import { DELAY, type NumberRule, numericOptions, POSITIVE_SIZE, SIZE } from "../input/options.ts";
import { wrongNumber } from "../input/values.ts";
import { alignedToSector, SECTOR_BYTES } from "./layout.ts";

const MiB = 1024 * 1024;

/** Tuning options of a journal: the sizes of its files and the limits of group commit. */
export interface JournalOptions {
  /**
   * Maximum size of a journal file. A single append must be slightly smaller. Default 64 MiB.
   *
   * Files start small and grow under load. If the disk reports its free space (`Disk.volume`), a file takes at most
   * 1/64 of it, and the spare files 1/16. The journal shrinks as the disk fills up, down to files of twice
   * `firstFileBytes`, or of `nextFileBytesMin` if that is more. A larger append still gets a file that holds it.
   */
  readonly fileBytes: number;
  /** Size of the first file, which is written synchronously. Default 1 MiB. */
  readonly firstFileBytes: number;
  /**
   * Minimum size of later files, which grow unless they are released promptly. Larger files reserve more space for when
   * the disk is full. Defaults to `firstFileBytes`.
   */
  readonly nextFileBytesMin: number;
  /**
   * Maximum number of recycled files kept ready, at least 1. Default 8, so that writes during a checkpoint need no new
   * files.
   */
  readonly readyFilesMax: number;
  /** Size at which a group is closed even if more frames are pending. Default 8 MiB. */
  readonly groupBytesMax: number;
  /** Maximum bytes written per event loop turn. A single append may be larger. Default 2 MiB. */
  readonly writeBytesMax: number;
  /**
   * How long a group smaller than `groupBytesMax` waits for more frames, from its first frame. Trades latency for
   * larger groups. Default 0 ms: a group holds what arrives during one turn or while the disk is busy.
   */
  readonly commitDelayMsMax: number;
  /**
   * Limit on bytes accepted but not yet durable. An append that would exceed it is rejected, unless less than half is
   * in use. Default 128 MiB.
   */
  readonly pendingBytesMax: number;
  /** Space at the end of the last file reserved for essential appends while the disk is full. Default 64 KiB. */
  readonly reserveBytes: number;
  /** Retry interval while the disk is full. Default 1,000 ms. */
  readonly diskFullRetryMs: number;
}

const FILE_SIZE: NumberRule = { min: 4 * SECTOR_BYTES };

const RULES: Record<keyof JournalOptions, NumberRule> = {
  fileBytes: { ...FILE_SIZE, isFinite: true },
  firstFileBytes: FILE_SIZE,
  nextFileBytesMin: SIZE,
  readyFilesMax: POSITIVE_SIZE,
  groupBytesMax: SIZE,
  writeBytesMax: POSITIVE_SIZE,
  commitDelayMsMax: DELAY,
  pendingBytesMax: SIZE,
  reserveBytes: SIZE,
  diskFullRetryMs: DELAY,
};

export const JOURNAL_OPTION_NAMES: readonly string[] = Object.keys(RULES);

/** Checks the options and fills in the defaults. */
export function journalOptions(given?: Partial<JournalOptions>): JournalOptions {
  const options = numericOptions("the journal's options", given, RULES);
  const fileBytes = options.fileBytes ?? 64 * MiB;
  const firstFileBytes = Math.min(options.firstFileBytes ?? MiB, fileBytes);
  const all = {
    fileBytes,
    firstFileBytes,
    nextFileBytesMin: Math.min(alignedToSector(options.nextFileBytesMin ?? firstFileBytes), fileBytes),
    readyFilesMax: options.readyFilesMax ?? 8,
    groupBytesMax: options.groupBytesMax ?? 8 * MiB,
    writeBytesMax: options.writeBytesMax ?? 2 * MiB,
    commitDelayMsMax: options.commitDelayMsMax ?? 0,
    pendingBytesMax: options.pendingBytesMax ?? 128 * MiB,
    reserveBytes: options.reserveBytes ?? Math.min(64 * 1024, fileBytes / 4),
    diskFullRetryMs: options.diskFullRetryMs ?? 1000,
  };
  for (const name of ["fileBytes", "firstFileBytes"] as const) {
    if (all[name] % SECTOR_BYTES !== 0) throw wrongNumber(name, `a multiple of ${SECTOR_BYTES} bytes`, all[name]);
  }
  return all;
}
