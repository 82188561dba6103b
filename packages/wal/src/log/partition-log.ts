import type { WalError } from "../errors.ts";
import type { ReplicaLog } from "../replication/ports.ts";
import type { RetainedCopy } from "../retained/retained-copy.ts";
import type { AppendAhead } from "./append-ahead.ts";
import type { SegmentRange, SegmentReplacement } from "./segment-replacement.ts";
import type {
  BatchPlace,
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

/** How segments of a log are replaced by others with the same offsets and fewer records in them: compaction (ADR 16). */
export interface SegmentReplacing {
  /** Exclusive: segments that end here or before may be replaced now. −∞ where none may. Moves up with checkpoints. */
  readonly endOffset: number;
  /**
   * Begins to write segments that are to take the place of those with these offsets. One that was begun before is aborted.
   *
   * @throws WalError `segmentsChanged` where there are no such whole segments below {@link endOffset}; what reads throw.
   */
  begin(range: SegmentRange): SegmentReplacement;
}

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
}

/**
 * One partition's log. `Wal` makes it, and recovers it.
 *
 * What is appended can be read at once, durable or not. Reads lag behind (`readableEndOffset`) only until a truncation, a reset
 * or the creation before it is durable, or has no room on the disk. `done` callbacks run in the order of the calls; only that of a call
 * that changes nothing may come after those of later ones.
 */
export interface PartitionLog extends ReplicaLog {
  /** 32 hexadecimal digits. */
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  readonly state: LogState;
  /** Why the log is offline or in quarantine; else null. */
  readonly fault: WalError | null;
  /** Exclusive: how far reads can go now; ≤ `logEndOffset`. */
  readonly readableEndOffset: number;
  /** Bytes in all segments, without indexes. */
  readonly sizeBytes: number;
  readonly replaceable: SegmentReplacing;
  /** Optional: without it the append of a large batch holds up the event loop. */
  readonly ahead?: AppendAhead;
  /** Optional: without it a reset always deletes the records. */
  readonly retained?: LogRetaining;

  /**
   * Appends batches that this node, the leader, has stamped with offsets and epoch. They must go on where the log ends, and
   * their epoch must not be older than the last.
   *
   * @param batches Their bytes must not change until `done`.
   * @throws WalError where it refuses; nothing is changed then, and `done` is never called: `badBatch`, `overloaded`,
   *   `diskFull`, `appendTooLarge`, `partitionOffline`, `partitionQuarantined`, `closed`.
   */
  appendAsLeader(batches: readonly LogBatch[], done: Done): void;

  /**
   * The same for batches as they came from the leader. Checksums are verified.
   *
   * @param payload Must not change until `done`. Every error, refusals included, comes through `done`.
   */
  appendAsFollower(payload: Uint8Array, done: Done): void;

  /**
   * See {@link ReplicaLog.read}. One read ends with its segment and after 4 MiB at the latest, so that it does not stall the
   * event loop: it may return less than there is.
   *
   * @throws OffsetOutOfRangeError outside of `[logStartOffset, logEndOffset]`.
   * @throws WalError `partitionOffline`, `partitionQuarantined`, `closed`; `diskFull` for want of a file descriptor.
   */
  read(range: ReadRange): Uint8Array;

  /**
   * {@link read} into a buffer of the caller's.
   *
   * @returns The bytes read; 0 where there is nothing to read; −n where the first batch has n bytes and `target` has fewer.
   */
  readInto(range: ReadRange, target: Uint8Array): number;

  /**
   * Whether what was written from the offset on is most likely in the system's page cache: then {@link read} does not wait for the disk. What was not
   * written in this life of the process, or a while ago, is better read ahead first (see {@link readAhead}).
   */
  isRecent(offset: number): boolean;

  /**
   * Reads ahead what a {@link read} of this range would wait for, on another thread. Nothing comes of it but that the read does not wait: what it returns is
   * always what the log holds then, whatever has happened to it meanwhile.
   *
   * @param done Gets what to give to the read as `loaded`; null where there is nothing to wait for, or it is for the read to say what is wrong. Called
   *   once, never from inside this call.
   */
  readAhead(range: ReadRange, done: (part: LoadedPart | null) => void): void;

  /**
   * How much {@link read} could return of the batches from the one with `offset` on that end before `endOffset`, were it asked again and again. `Infinity`
   * where they do not all lie in the last segment: then there is enough for any reader.
   *
   * @throws WalError as {@link read} does.
   */
  sizeBetween(offset: number, endOffset: number): number;

  /** Oldest first. */
  epochs(): readonly EpochStart[];

  /**
   * The first batch whose largest timestamp is `timestampMs` or larger; undefined where there is none that can be read.
   * The record itself is for the caller to find in it. The log may start in the middle of the batch.
   *
   * @param fromOffset Batches that end before are passed over. Default: the start of the log.
   * @param walkBytesMax Where the log starts in the middle of a segment, and the latest records of that are deleted, its index does not help, and all
   *   of it may have to be read. After so many bytes a batch with a smaller timestamp is returned: go on behind it on another turn. Default: no limit.
   * @throws WalError as {@link read} does.
   */
  offsetForTimestamp(timestampMs: number, fromOffset?: number, walkBytesMax?: number): BatchPlace | undefined;

  /**
   * Removes every batch that reaches `offset` or beyond, so the log may end below `offset`, at the start of a batch. Nothing is
   * removed where the log ends there or before. Every error comes through `done`.
   */
  truncateTo(offset: number, done: Done): void;

  /** Drops everything and starts again, empty, at `offset`. The way out of quarantine. Every error comes through `done`. */
  resetTo(offset: number, done: Done): void;

  /**
   * Moves the start of the log up to `offset`, at most to its end. Segments that are wholly below it are removed; where these are
   * all, the log goes on in a new one. Every error comes through `done`.
   */
  deleteBefore(offset: number, done: Done): void;

  /** From now on checkpoints keep snapshots of a state that the owner derives from all batches of this log. One owner per log. */
  keepState(state: DerivedState): void;

  /**
   * Offers the snapshots of the derived state that are of this log as it can be read now, the newest first, until `taken` says that it
   * took one. It must not throw; what it refuses is damaged, and is removed.
   *
   * @returns The offset from which on the owner has to read batches: where the snapshot ends, or the start of the log.
   * @throws WalError as {@link read} does.
   */
  restoreState(taken: (snapshot: StateSnapshot) => boolean): number;

  /** Oldest first. */
  segments(): readonly SegmentInfo[];

  /** Changes settings, for appends from now on. */
  configure(settings: Partial<LogSettings>): void;
}
