/** The public API, as documented in the README. */
export * from "./deprecated.ts";
export type { DirectoryOption } from "./directory-option.ts";
export { entriesIn, entryBatch, entryFraming, type LogEntry, type NewEntry } from "./entries.ts";
export {
  CorruptionError,
  type CorruptionLocation,
  LogTruncatedError,
  OffsetOutOfRangeError,
  WalError,
  type WalErrorCode,
} from "./errors.ts";
export type { LogIdentity } from "./frames.ts";
export { Journal } from "./journal/journal.ts";
export type { JournalAppend, OpenJournalOptions } from "./journal/journal-init.ts";
export type { JournalOptions } from "./journal/options.ts";
export type { JournalFrame } from "./journal/scan.ts";
export type { AppendAhead } from "./log/append-ahead.ts";
export type { LogRetaining, PartitionLog, SegmentReplacing } from "./log/partition-log.ts";
export type { SegmentRange, SegmentReplacement } from "./log/segment-replacement.ts";
export {
  type BatchInfo,
  DEFAULT_LOG_SETTINGS,
  type DerivedState,
  type Done,
  type EpochStart,
  type LoadedPart,
  type LogBatch,
  type LogFault,
  type LogSettings,
  type LogState,
  type ReadRange,
  type SegmentInfo,
  type StateSnapshot,
} from "./log/types.ts";
export type * from "./ports.ts";
export * from "./replication/index.ts";
export type { RetainedCopy } from "./retained/retained-copy.ts";
export { type NewPartition, type OpenWalOptions, Wal, type WalStats } from "./wal.ts";
export type { WalOptions } from "./wal-options.ts";
