/**
 * Logs, their journal and replication. This entry point does not depend on Node.js. For a single log with promises, use
 * `openLog` from `@chronik/wal/node`.
 *
 * Every failure of the storage is a {@link WalError}. An invalid argument causes a `TypeError` or a `RangeError`, and
 * changes nothing. A function that returns a promise rejects, an iterator throws at its first step, and every other
 * function throws synchronously, even if it takes a `done`.
 *
 * - Offsets are integers of type `number`. Fractions, `NaN`, strings and bigints are rejected.
 * - Bytes are a `Uint8Array` or a `Buffer`, from any realm. Other typed arrays and `ArrayBuffer` are rejected.
 * - An option that is `undefined` has its default. A size with a fraction is rounded down, and the `timestampMs` of
 *   `entryBatch` to the nearest integer.
 * - An option is rejected if it is in the wrong group, or if its name resembles that of an option that is not set.
 *   Other unknown properties are ignored, so you can spread a larger object into the options.
 *
 * If one of your callbacks throws, such as a `done`, `onFailure` or the `capture` of derived state, the exception is
 * uncaught, which by default ends the process. If the process continues, so does the WAL, and the remaining callbacks
 * run in order. The callbacks of `restoreState`, `Journal.open` and the inspection functions throw to the caller
 * instead.
 */

// Opening a WAL

export type { DirectoryOption } from "./directory-option.ts";
export { type NewPartition, type OpenWalOptions, Wal, type WalStats } from "./wal.ts";
export type { WalOptions } from "./wal-options.ts";

// Appending to a log and reading it

export type { LogIdentity } from "./frames.ts";
export type { PartitionLog } from "./log/partition-log.ts";
export {
  type BatchInfo,
  DEFAULT_LOG_SETTINGS,
  type Done,
  type EpochStart,
  type LoadedPart,
  type LogBatch,
  type LogFault,
  type LogSettings,
  type LogState,
  type ReadRange,
} from "./log/types.ts";

// A batch format with one entry per batch

export { entriesIn, entryBatch, entryFraming, type LogEntry, type NewEntry } from "./entries.ts";

// Errors

export {
  CorruptionError,
  type CorruptionLocation,
  LogTruncatedError,
  OffsetOutOfRangeError,
  WalError,
  type WalErrorCode,
} from "./errors.ts";

// Advanced use of a log: large appends, derived state, compaction and retained copies

export type { AppendAhead } from "./log/append-ahead.ts";
export type { LogRetaining, SegmentReplacing } from "./log/partition-log.ts";
export type { SegmentRange, SegmentReplacement } from "./log/segment-replacement.ts";
export type { DerivedState, SegmentInfo, StateSnapshot } from "./log/types.ts";
export type { RetainedCopy } from "./retained/retained-copy.ts";

// The journal on its own

export { Journal } from "./journal/journal.ts";
export type { JournalAppend, OpenJournalOptions } from "./journal/journal-init.ts";
export type { JournalOptions } from "./journal/options.ts";
export type { JournalFrame } from "./journal/scan.ts";

// Ports

export type {
  BatchFrame,
  BatchFraming,
  BufferOwner,
  Buffers,
  Defer,
  DescriptorLoan,
  Disk,
  DiskFile,
  DiskLock,
  DiskVolume,
  EventLog,
  TimerHandle,
  Timers,
  VerifiedRead,
  VerifyingReader,
  WallClock,
} from "./ports.ts";

// Replication

export type { BatchRun } from "./replication/batch-reader.ts";
export { defaultSinkDelays, defaultSourceLimits, type SinkDelays, type SourceLimits } from "./replication/limits.ts";
export type {
  Leading,
  ReplicaLog,
  ReplicationNetwork,
  SinkHost,
  SourceHost,
  SourceThrottle,
  TurnEnd,
} from "./replication/ports.ts";
export { type LeaderOf, ReplicationSink } from "./replication/sink.ts";
export { ReplicationSource } from "./replication/source.ts";

// Replication messages

export type {
  Acknowledge,
  Batches,
  Diverged,
  PartitionKey,
  Refused,
  ReplicationMessage,
  Subscribe,
  ToFollower,
  ToLeader,
  Unsubscribe,
} from "./replication/message.ts";
