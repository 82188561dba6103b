import type { CorruptionLocation } from "../errors.ts";
import type { BufferOwner } from "../ports.ts";

/** Completion callback. Called once, asynchronously, with null when the operation is durable or with its error. */
export type Done = (error: Error | null) => void;

/** A batch to append as leader. Offsets and epoch must already be stamped into `bytes`. */
export interface LogBatch {
  /** One whole batch. The log keeps a reference, so it must not change until `done` is called. */
  readonly bytes: Uint8Array;
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  /** Milliseconds since the Unix epoch, or −1 if the batch has no timestamp. */
  readonly maxTimestamp: number;
}

/** Selects the batches that a read returns. */
export interface ReadRange {
  readonly offset: number;
  /** Exceeded only if the first batch alone is larger. */
  readonly bytesMax: number;
  /** Exclusive: no batch that reaches this offset or beyond is returned. Default: the end of the log. */
  readonly endOffset?: number;
  /** The result of `PartitionLog.readAhead` for this offset. Ignored if stale. */
  readonly loaded?: LoadedPart;
  /**
   * If true, corruption and read errors leave the log in service, and the read throws `corruptBatch`. If false,
   * corruption quarantines it. By default, the log survives corruption only with `OpenWalOptions.onCorruptRead`.
   */
  readonly staysOnline?: boolean;
  /**
   * If true, the caller neither modifies nor transfers the result, which other readers may then get too. The newest
   * batches may come from memory, so such a read does not show that the file is intact. See `WalOptions.tailBytes`.
   */
  readonly isShared?: boolean;
  /**
   * Holds the memory of the result, which is then valid only until this owner releases it. It must not do so while a
   * prefetch is in flight. Default: the memory is never reused.
   */
  readonly owner?: BufferOwner | undefined;
}

/** Prefetched bytes of a log. Only the log can determine whether they are still valid. */
export interface LoadedPart {
  readonly bytes: Uint8Array;
}

/** The start offset of a leader epoch. */
export interface EpochStart {
  readonly epoch: number;
  readonly startOffset: number;
}

/** The result of a timestamp lookup: the first batch that may match. The caller decodes it to find the record. */
export interface BatchInfo {
  readonly baseOffset: number;
  readonly lastOffset: number;
  readonly leaderEpoch: number;
  readonly maxTimestamp: number;
}

/** Encoded state derived from all batches of a log below an offset. */
export interface StateSnapshot {
  /** Exclusive. */
  readonly endOffset: number;
  /** Opaque to the log. */
  readonly bytes: Uint8Array;
}

/**
 * State derived from a log's batches, such as Kafka's producer state, that should survive a restart without a full
 * replay. It must depend only on the batches and their order.
 */
export interface DerivedState {
  /**
   * Returns the state at the log end for a checkpoint to write, or null if it is currently unknown. Called from a
   * journal or timer callback, never from inside one of the owner's calls.
   */
  capture(): StateSnapshot | null;
}

/** One segment file, for retention. */
export interface SegmentInfo {
  readonly baseOffset: number;
  /** Exclusive. */
  readonly endOffset: number;
  readonly sizeBytes: number;
  /** Largest batch timestamp, or the time of the last write if no batch has one. −1 for an empty segment. */
  readonly maxTimestamp: number;
}

/** Per-partition settings, which can be changed at runtime. */
export interface LogSettings {
  /** A segment is rolled before it grows beyond this. Default 1 GiB, Kafka's `segment.bytes`; at most 2³¹ − 1. */
  readonly segmentBytesMax: number;
  /**
   * A segment is rolled at the next append once this much time has passed since its first one. After a restart, the
   * timestamp of its first batch is taken for that time. Default 7 days, Kafka's `segment.ms`.
   */
  readonly segmentAgeMsMax: number;
  /** Approximate bytes between index entries. Default 4096, Kafka's `index.interval.bytes`. */
  readonly indexIntervalBytes: number;
  /** A segment is rolled before its offset index grows beyond this. Default 10 MiB, Kafka's `segment.index.bytes`. */
  readonly indexBytesMax: number;
  /**
   * Maximum number of records that may be acknowledged before they are on disk. A crash loses them on this node.
   * Default 0: everything acknowledged is durable.
   */
  readonly unsyncedRecordsMax: number;
}

/** The settings of a log that neither `WalOptions.log` nor `PartitionLog.configure` overrides. */
export const DEFAULT_LOG_SETTINGS: LogSettings = {
  segmentBytesMax: 2 ** 30,
  segmentAgeMsMax: 7 * 24 * 60 * 60 * 1000,
  indexIntervalBytes: 4096,
  indexBytesMax: 10 * 1024 * 1024,
  unsyncedRecordsMax: 0,
};

/**
 * The state of a log:
 * - `online`: accepts reads and appends.
 * - `offline`: a file could not be read, written or synced. Memory and disk may differ. A restart retries.
 * - `quarantined`: durable data is corrupt. Nothing was truncated. `resetTo` starts over.
 * - `closed`: the log was deleted, or the WAL was closed.
 */
export type LogState = "online" | "offline" | "quarantined" | "closed";

/** Corruption found in a log, and its location. */
export interface LogFault {
  readonly place: CorruptionLocation;
  readonly reason: string;
}

/** The position of a batch, with the first or the last offset that it must have. No checksum covers the base offset. */
export type BatchAnchor = { readonly position: number } & (
  | { readonly baseOffset: number }
  | { readonly lastOffset: number }
);
