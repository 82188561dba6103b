import type { WalError } from "../errors.ts";
import type { ReplicaLog } from "../replication/ports.ts";
import type { RetainedCopy } from "../retained/retained-copy.ts";
import type { AppendAhead } from "./append-ahead.ts";
import type { SegmentRange, SegmentReplacement } from "./segment-replacement.ts";
import type {
  BatchInfo,
  DerivedState,
  Done,
  EpochStart,
  LoadedPart,
  LogBatch,
  LogSettings,
  LogState,
  ReadRange,
  SegmentInfo,
  StateSnapshot,
} from "./types.ts";

/** Replaces segments with ones that cover the same offsets with fewer records, for compaction. */
export interface SegmentReplacing {
  /** Segments that end at or before this offset may be replaced, or none if it is −∞. Advances with checkpoints. */
  readonly endOffset: number;
  /**
   * Starts writing replacements for the segments in this range. Aborts any earlier replacement.
   *
   * @throws WalError `segmentsChanged` if the range is not whole segments below {@link endOffset}, or any read error.
   */
  begin(range: SegmentRange): SegmentReplacement;
}

/** See {@link LogRetaining.save}. */
export type SaveState = "saving" | "saved" | "failed";

/** Keeps the contents of a log across a reset until the log has caught up with them again. */
export interface LogRetaining {
  /** The copies that earlier resets have retained. */
  readonly copies: readonly RetainedCopy[];
  /** Whether a reset is in flight that will add another copy. */
  readonly isPending: boolean;
  /**
   * Makes the next `resetTo` retain the current segments instead of deleting them. Call it immediately before. Syncs
   * files on the caller's turn.
   *
   * @throws WalError `diskFull` or `partitionOffline`. The log is unchanged then, and must not be reset.
   */
  retain(): void;
  /**
   * Deletes the retained segments whose records the log holds durably. Call it periodically.
   *
   * @param isInSync Whether the log has caught up with its leader. The last segment of a copy is kept until then.
   */
  release(isInSync: boolean): void;
  /**
   * Copies the records from this offset on to a stray directory, in the background. Call it until the result is `saved`,
   * and then truncate at once. After `failed`, only {@link retain} can keep the records.
   *
   * @param ended Called once, asynchronously, if the result is `saving`.
   */
  save?(offset: number, ended: () => void): SaveState;
  /** Renames a retained copy to a stray directory, which is never deleted automatically, and logs the reason. */
  abandon?(copy: RetainedCopy, reason: string): void;
}

/**
 * One partition's log, created and recovered by `Wal`.
 *
 * Appended batches are readable immediately, even before they are durable. Reads lag (`readableEndOffset`) only while
 * an earlier truncation, reset or creation is not yet durable or is waiting for disk space. `done` callbacks run in
 * call order, except that the callback of a no-op may run after later ones.
 *
 * Every method throws a `TypeError` or a `RangeError`, and changes nothing, if an argument has the wrong type or an
 * offset is not an integer. That includes the methods that pass all other errors to `done`.
 */
export interface PartitionLog extends ReplicaLog {
  /** 32 hexadecimal digits. */
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  readonly state: LogState;
  /** The error that took the log offline or quarantined it, or null. */
  readonly fault: WalError | null;
  /** Exclusive upper bound of the readable offsets. At most `logEndOffset`. */
  readonly readableEndOffset: number;
  /** Total size of the segments, excluding indexes. */
  readonly sizeBytes: number;
  readonly replaceable: SegmentReplacing;
  /** Optional. Without it, appending a large batch blocks the event loop. */
  readonly ahead?: AppendAhead;
  /** Optional: without it a reset always deletes the records. */
  readonly retained?: LogRetaining;

  /**
   * Appends batches that this node, as leader, has stamped with offsets and an epoch. They must start at the log end
   * offset, and their epoch must not be older than the last one. The caller verifies their checksums.
   *
   * @param batches Their bytes must not change until `done` is called.
   * @throws WalError `badBatch`, `overloaded`, `diskFull`, `appendTooLarge`, `partitionOffline`, `partitionQuarantined`
   * or `closed`. The log is then unchanged, and `done` is never called.
   */
  appendAsLeader(batches: readonly LogBatch[], done: Done): void;

  /**
   * Appends batches received from the leader, after verifying their checksums. All errors, including rejections, are
   * passed to `done`.
   *
   * @param payload Must not change until `done` is called.
   */
  appendAsFollower(payload: Uint8Array, done: Done): void;

  /**
   * See {@link ReplicaLog.read}. To avoid blocking the event loop, a read stops at the end of a segment or after 4 MiB,
   * so it may return less than is available. It verifies every batch that comes from a file, and stops before a
   * corrupt one. The caller owns the result and its buffer, unless it sets `isShared`.
   *
   * @throws OffsetOutOfRangeError outside `[logStartOffset, logEndOffset]`.
   * @throws WalError `partitionOffline`, `partitionQuarantined`, `corruptBatch` or `closed`, or `diskFull` if no file
   * descriptor is available.
   */
  read(range: ReadRange): Uint8Array;

  /**
   * Like {@link read}, into the caller's buffer.
   *
   * @returns The number of bytes read, or −n if the first batch has n bytes and does not fit `target`.
   */
  readInto(range: ReadRange, target: Uint8Array): number;

  /**
   * Whether the data from `offset` on is probably in the page cache, so that {@link read} will not block on the disk.
   * Otherwise, call {@link readAhead} first.
   */
  isRecent(offset: number): boolean;

  /**
   * Prefetches a range on another thread, so that {@link read} does not block. It never affects correctness: the read
   * always returns the log's current contents, even if the log changed in between.
   *
   * @param done Called once, asynchronously, with the value to pass to the read as `loaded`. Null if there is nothing
   * to prefetch or on an error, which the read then reports.
   */
  readAhead(range: ReadRange, done: (part: LoadedPart | null) => void): void;

  /**
   * Like {@link readAhead} for a recent range, whose checksums it also verifies on the other thread. Returns false
   * without calling `done` if the caller should read the range at once, for example because it is small.
   */
  loadRecent?(range: ReadRange, done: (part: LoadedPart | null) => void): boolean;

  /**
   * Returns the total size of the batches from the one containing `offset` that end before `endOffset`. Returns
   * `Infinity` if they are not all in the last segment, which is enough data for any reader.
   *
   * @throws WalError as {@link read} does.
   */
  sizeBetween(offset: number, endOffset: number): number;

  /** Returns the leader epochs and their start offsets, oldest first. */
  epochs(): readonly EpochStart[];

  /**
   * Finds the first readable batch whose maximum timestamp is at least `timestampMs`, if any. The caller must find the
   * record within it. The log may start in the middle of that batch.
   *
   * @param fromOffset Skips batches that end before this offset. Defaults to the log start offset.
   * @param walkBytesMax Limits the scan. If the log starts mid-segment and that segment's latest timestamps are
   * deleted, the index does not help and the whole segment may be scanned. At the limit, a batch with a smaller
   * timestamp is returned, and the caller should continue after it on a later turn. Unlimited by default.
   * @throws WalError as {@link read} does.
   */
  offsetForTimestamp(timestampMs: number, fromOffset?: number, walkBytesMax?: number): BatchInfo | undefined;

  /**
   * Removes every batch that reaches `offset` or beyond. The log may therefore end below `offset`, at a batch boundary.
   * Does nothing if the log ends at or before `offset`. All errors are passed to `done`.
   */
  truncateTo(offset: number, done: Done): void;

  /** Empties the log and restarts it at `offset`. This also ends a quarantine. All errors are passed to `done`. */
  resetTo(offset: number, done: Done): void;

  /**
   * Advances the log start to `offset`, which must not exceed the log end. Removes segments entirely below it, and
   * starts a new segment if none remain. All errors are passed to `done`.
   */
  deleteBefore(offset: number, done: Done): void;

  /** Registers state derived from all batches of this log, for checkpoints to snapshot. One state per log. */
  keepState(state: DerivedState): void;

  /**
   * Offers the valid snapshots of the derived state, newest first, until `taken` returns true. If it returns false, the
   * snapshot is considered corrupt and removed. If it throws or returns anything else, this throws and keeps the
   * snapshot.
   *
   * @returns The offset from which the caller must replay batches: the snapshot's end, or the log start offset.
   * @throws WalError as {@link read} does.
   */
  restoreState(taken: (snapshot: StateSnapshot) => boolean): number;

  /** Returns the segments, oldest first. */
  segments(): readonly SegmentInfo[];

  /**
   * Seals the active segment unless it is empty, so that it can be replaced after the next checkpoint. Optional.
   *
   * @returns False if earlier changes have not reached the files yet. The caller may retry on a later turn.
   * @throws WalError as {@link read} does.
   */
  roll?(): boolean;

  /** Changes the settings for subsequent appends. */
  configure(settings: Partial<LogSettings>): void;
}
