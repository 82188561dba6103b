/* What a caller passes to `Wal`, and its checks. */
import { type DirectoryOption, directoryOf } from "./directory-option.ts";
import type { WalError } from "./errors.ts";
import { isolated } from "./input/callbacks.ts";
import { rejectMisplaced, requireOptionalBoolean, requireOptionalFunctions, requireOptions } from "./input/options.ts";
import { requireDisk, requireFraming, requirePort } from "./input/ports.ts";
import { describe, requireFunction, requireIntegerIn, requireKey, requireString, UINT32_MAX } from "./input/values.ts";
import type { PartitionLog } from "./log/partition-log.ts";
import type { Done } from "./log/types.ts";
import type { BatchFraming, Buffers, Defer, Disk, EventLog, Timers, VerifyingReader, WallClock } from "./ports.ts";
import type { PartitionKey } from "./replication/message.ts";
import { WAL_OPTION_NAMES, type WalOptions } from "./wal-options.ts";

/**
 * The directory, ports and callbacks that `Wal.open` takes. On Node.js, spread `nodePorts` for `disk`, `timers`,
 * `wallClock` and `defer`.
 */
export interface OpenWalOptions extends DirectoryOption {
  readonly disk: Disk;
  /** Absolute path of the WAL directory. Created if missing. Its parent must exist and be durable. */
  readonly directory: string;
  /** The format of the batches, such as `entryFraming`. Always open a directory with the same one. */
  readonly framing: BatchFraming;
  readonly timers: Timers;
  readonly wallClock: WallClock;
  readonly defer: Defer;
  /** The tuning options. */
  readonly options?: Partial<WalOptions>;
  /** Allocates a read buffer, which may be uninitialized. Defaults to `new Uint8Array`. */
  readonly allocate?: (sizeBytes: number) => Uint8Array;
  /** Memory for the cached batches. An append borrows its bytes from it until they are durable. Default: none. */
  readonly buffers?: Buffers | undefined;
  /** Serves `PartitionLog.loadRecent`. Default: recent data is read on the event loop. */
  readonly verifyingReader?: VerifyingReader | undefined;
  /**
   * Called once if the journal fails. Nothing more becomes durable, every `done` gets the error, and the node must
   * stop. If JavaScript code omits this, the failure is an uncaught exception.
   */
  readonly onFailure: (error: WalError) => void;
  /**
   * Called when a log goes offline or is quarantined. For faults found at startup, check each log's `state`. During
   * close, faults are only logged.
   */
  readonly onPartitionFault?: (log: PartitionLog, error: WalError) => void;
  /**
   * If given, a read that meets a corrupt batch throws `corruptBatch` and calls this, and the log stays in service.
   * Otherwise the log is quarantined. `place` has the offset that was read and a byte position in its segment.
   */
  readonly onCorruptRead?: (log: PartitionLog, place: { readonly offset: number; readonly position: number }) => void;
  /** Called asynchronously when `Wal.diskFull` changes. */
  readonly onDiskFull?: (diskFull: boolean) => void;
  // The broker uses this to mark its directory, because versions without in-place appends would discard them. Those
  // versions can open the directory again once the WAL is closed and `Wal.hasInPlaceReferences` is false.
  /**
   * Allows large appends to bypass the journal (see `WalOptions.inPlaceBytesMin`). Called once before the first does,
   * so that you can durably mark the directory as having that format. Call `done` to allow it. If this is omitted or
   * fails, everything is journaled.
   */
  readonly beforeInPlace?: (done: Done) => void;
  /**
   * Whether to record the journal's durable end in a file beside it. If a crashed journal then lacks its last file or
   * has a corrupt last write, `open` throws `journalDamaged` instead of taking that for a torn write. Default true.
   */
  readonly recordsJournalEnd?: boolean;
  /** Receives log messages for the operator. By default they are discarded. */
  readonly log?: EventLog;
}

/** Describes the log that `Wal.createPartition` creates. */
export interface NewPartition extends PartitionKey {
  readonly topic: string;
  /** Default 0. */
  readonly logStartOffset?: number;
  /**
   * Whether a log with another topic id may have the same topic name and partition. The new log's directory then gets a
   * numeric suffix. Default: false.
   */
  readonly mayShareName?: boolean;
}

const REQUIRED = ["disk", "directory", "framing", "timers", "wallClock", "defer", "onFailure"] as const;
const CALLBACKS = ["allocate", "onPartitionFault", "onCorruptRead", "onDiskFull", "beforeInPlace", "log"] as const;
const NAMES = [...REQUIRED, ...CALLBACKS, "options", "buffers", "verifyingReader", "recordsJournalEnd"];

/** The callbacks that run in the middle of an operation. */
export type WalHooks = Pick<OpenWalOptions, "onPartitionFault" | "onCorruptRead" | "beforeInPlace" | "log">;

/** Checks the options of `Wal.open`, except the tuning options. */
export function checkWalInit(init: OpenWalOptions): void {
  requireOptions("the options of Wal.open", init, NAMES);
  rejectMisplaced(init, "options", WAL_OPTION_NAMES);
  directoryOf(init);
  requireDisk(init.disk);
  requireFraming(init.framing);
  requirePort("timers", init.timers, ["set"]);
  requirePort("wallClock", init.wallClock, ["nowMs"]);
  if (init.buffers !== undefined) requirePort("buffers", init.buffers, ["owner", "isReused"]);
  if (init.verifyingReader !== undefined) requirePort("verifyingReader", init.verifyingReader, ["read"]);
  requireFunction("defer", init.defer);
  requireOptionalFunctions(init, ["onFailure", ...CALLBACKS]);
  requireOptionalBoolean("recordsJournalEnd", init.recordsJournalEnd);
}

/** Returns the hooks that are set, wrapped so that their exceptions do not interrupt an operation. */
export function isolatedHooks(init: OpenWalOptions): WalHooks {
  const { onCorruptRead, beforeInPlace, log, defer } = init;
  return {
    onPartitionFault: isolated((faulted, error) => init.onPartitionFault?.(faulted, error), defer),
    ...(onCorruptRead && { onCorruptRead: isolated(onCorruptRead, defer) }),
    ...(beforeInPlace && { beforeInPlace: isolated(beforeInPlace, defer) }),
    ...(log && { log: isolated(log, defer) }),
  };
}

/** The syntax of the topic name is checked where it becomes a directory name. */
export function checkNewPartition(partition: NewPartition): void {
  requireOptions("the new partition", partition, ["topicId", "topic", "partition", "logStartOffset", "mayShareName"]);
  requireKey(partition);
  const { topicId, topic, logStartOffset = 0 } = partition;
  if (!/^[0-9a-f]{32}$/.test(topicId)) {
    throw new RangeError(`illegal topic id: ${topicId} (use 32 lowercase hexadecimal digits)`);
  }
  requireString("topic", topic);
  requireIntegerIn("partition", partition.partition, 0, UINT32_MAX);
  requireIntegerIn("logStartOffset", logStartOffset, 0);
}

/** A marker is stored with one byte per character. */
export function checkShutdownMarker(marker: string): void {
  requireString("shutdownMarker", marker);
  if (/[\u0100-\uffff]/.test(marker)) {
    throw new RangeError(`shutdownMarker must be Latin-1 text, but it is ${describe(marker)}`);
  }
}
