import type { LoadedPart, ReadRange } from "../log/types.ts";
import type { PartitionKey, ReplicationMessage } from "./message.ts";

/**
 * Schedules work for the end of the current event loop turn, so that a turn's data for a partition forms one message.
 */
export interface TurnEnd {
  /** Calls back once, asynchronously, after the current turn's work and before any timer. */
  defer(callback: () => void): void;
}

/**
 * The replication transport. Delivery is FIFO per node while a connection lasts. When a connection breaks, in-flight
 * messages may be lost, and the owner notifies `ReplicationSource` and `ReplicationSink`. Each direction is a separate
 * connection that can break independently. It suffices that one end is notified, even late.
 */
export interface ReplicationNetwork {
  /**
   * Returns false, without sending, if the node is disconnected or its queue is full. `writable` signals when to
   * resume. Never delivers messages or reports events synchronously.
   *
   * @param onSent May be called once the network no longer reads the payload, whose memory is then reused.
   */
  send(node: number, message: ReplicationMessage, onSent?: () => void): boolean;
}

/** The log interface that replication needs. `PartitionLog` implements it. */
export interface ReplicaLog {
  readonly logStartOffset: number;
  /** The lowest log start offset possible after a crash. At most `logStartOffset`. */
  readonly durableStartOffset: number;
  readonly logEndOffset: number;
  /** End of the durable data, at most `logEndOffset`. A truncation lowers it until the new data is durable. */
  readonly durableEndOffset: number;
  /**
   * Everything below may be acknowledged. Between `durableEndOffset` and `logEndOffset`, and above the former only if
   * the log's settings allow it. Check it after each append and in its `done` callback.
   */
  readonly ackableEndOffset: number;
  /**
   * Epoch of the last batch, or −1 in an empty log. After a deletion from the start, the last deleted batch's epoch may
   * be remembered as ending at the log start.
   */
  readonly lastEpoch: number;
  /** Returns the largest epoch ≤ `epoch` and its end offset, or undefined if there is none (KIP-101). */
  endOffsetForEpoch(epoch: number): { epoch: number; endOffset: number } | undefined;
  /**
   * Reads whole batches, starting with the one that contains `offset`: at least one if available, up to `bytesMax`, and
   * none past `endOffset`. The result is empty at the log end, or while an earlier truncation is in flight. The caller
   * owns the result, unless it sets `isShared`.
   */
  read(range: ReadRange): Uint8Array;
  /**
   * See `PartitionLog.isRecent`. Without this and {@link readAhead}, catch-up reads from a slow disk block the leader's
   * event loop.
   */
  isRecent?(offset: number): boolean;
  /** See `PartitionLog.readAhead`. */
  readAhead?(range: ReadRange, done: (part: LoadedPart | null) => void): void;
  /**
   * Appends batches from the leader with their offsets and epochs. Calls `done` once they are durable and
   * `durableEndOffset` reflects that. A rejection leaves the log unchanged, and the error is thrown or passed to
   * `done`. The same applies to {@link truncateTo} and {@link resetTo}.
   */
  appendAsFollower(payload: Uint8Array, done: (error: Error | null) => void): void;
  /** Removes everything at and beyond `offset`. `done` when that is durable. Later appends are ordered after it. */
  truncateTo(offset: number, done: (error: Error | null) => void): void;
  /** Drops everything and starts again, empty, at `offset`. */
  resetTo(offset: number, done: (error: Error | null) => void): void;
}

/** A partition that this node leads. */
export interface Leading {
  readonly log: ReplicaLog;
  readonly leaderEpoch: number;
  readonly highWatermark: number;
  /** The nodes whose acknowledgements producers wait for. They are served before followers that are catching up. */
  readonly inSync: readonly number[];
  /** Whether the log must stay in service even if a read for a follower fails. See `ReadRange.staysOnline`. */
  readonly staysOnline?: boolean;
}

/** The interface between `ReplicationSource` and its owner. */
export interface SourceHost {
  /**
   * Returns the partition's state if this node leads it, or the reason why not. `logError` means that this node is the
   * leader but its log is unusable, so no follower may be compared with it.
   */
  leading(key: PartitionKey): Leading | "unknown" | "notLeader" | "logError";
  /**
   * Reports that a follower with a matching log, in the current epoch, has everything below `durableEndOffset` on disk.
   * The offset increases within a subscription. A new one may start lower if the follower lost unsynced data.
   */
  followerDurable(node: number, key: PartitionKey, durableEndOffset: number): void;
  /** Reports the follower's durable log start offset: 0 when a subscription starts, then each known increase. */
  followerStart(node: number, key: PartitionKey, logStartOffset: number): void;
  /** Reports that a follower no longer follows the partition, so its earlier reports may be outdated. */
  followerUnsubscribed?(node: number, key: PartitionKey): void;
  /** Reports that a led partition's log cannot be read. Its followers were rejected and will retry. */
  readFailed(key: PartitionKey, error: Error): void;
}

/** Limits what `ReplicationSource` sends to out-of-sync followers. It is never consulted for in-sync ones. */
export interface SourceThrottle {
  /**
   * Returns how many bytes of the partition the follower may be sent now, or `Infinity`. Any positive result admits at
   * least one batch. After 0, the follower waits until the owner calls `ReplicationSource.resumeThrottled`.
   */
  allowance(node: number, key: PartitionKey): number;
  /** Reports the bytes sent under a finite allowance, and whether the follower has further batches to receive. */
  sent(node: number, key: PartitionKey, sent: { readonly sizeBytes: number; readonly hasMore: boolean }): void;
}

/** The events that `ReplicationSink` reports to its owner. */
export interface SinkHost {
  /**
   * Reports the leader's high watermark and log start offset once the logs match, capped at what is durable locally.
   * Neither decreases within a leader epoch.
   */
  leaderProgress(key: PartitionKey, progress: { highWatermark: number; logStartOffset: number }): void;
  /**
   * Reports that replicated data became durable after the partition was unfollowed. This node may now be its leader.
   */
  durableAdvanced(key: PartitionKey): void;
  /** The local log failed; the partition is no longer followed. */
  followFailed(key: PartitionKey, error: Error): void;
  /**
   * Reports that the leader sent invalid batches. Nothing was appended, and the follower retries later. The local log
   * is healthy, but the leader's may not be.
   */
  batchesRefused(key: PartitionKey, error: Error): void;
}
