import { SECTOR_BYTES } from "./layout.ts";

const MiB = 1024 * 1024;

export interface JournalOptions {
  /** Maximum size of a journal file. A single append must be slightly smaller. Default 64 MiB. */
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

/** Applies defaults. Throws a `RangeError` if the sizes are invalid. */
export function journalOptions(options: Partial<JournalOptions> = {}): JournalOptions {
  const fileBytes = options.fileBytes ?? 64 * MiB;
  const firstFileBytes = Math.min(options.firstFileBytes ?? MiB, fileBytes);
  const all = {
    fileBytes,
    firstFileBytes,
    nextFileBytesMin: Math.min(options.nextFileBytesMin ?? firstFileBytes, fileBytes),
    readyFilesMax: options.readyFilesMax ?? 8,
    groupBytesMax: options.groupBytesMax ?? 8 * MiB,
    writeBytesMax: options.writeBytesMax ?? 2 * MiB,
    commitDelayMsMax: options.commitDelayMsMax ?? 0,
    pendingBytesMax: options.pendingBytesMax ?? 128 * MiB,
    reserveBytes: options.reserveBytes ?? Math.min(64 * 1024, fileBytes / 4),
    diskFullRetryMs: options.diskFullRetryMs ?? 1000,
  };
  if (all.fileBytes % SECTOR_BYTES !== 0 || all.firstFileBytes % SECTOR_BYTES !== 0) {
    throw new RangeError(`the size of a journal file must be a multiple of ${SECTOR_BYTES} bytes`);
  }
  if (all.firstFileBytes < 4 * SECTOR_BYTES)
    throw new RangeError("a journal file must be at least four sectors in size");
  if (all.readyFilesMax < 1) throw new RangeError("readyFilesMax must be at least 1");
  return all;
}
