import type { Entry, HardState, Snapshot } from "./entry.ts";
import type { Message } from "./message.ts";
import type { SnapshotChunk, StoredSnapshot } from "./stored-snapshot.ts";
import type { TraceEvent } from "./trace.ts";

/**
 * Read access to the log. Reads are synchronous, so an implementation serves them from memory or the page cache. They
 * see every entry handed to {@link RaftLog.append} immediately, durable or not.
 */
export interface LogReader {
  /** Returns the last hard state written. Initially term 0, no vote and commit 0. */
  hardState(): HardState;
  /** Returns the last snapshot written, or undefined if there is none. `snapshot.index >= firstIndex() - 1`. */
  snapshot(): Snapshot | undefined;
  /** The oldest index that can still be read; `lastIndex() + 1` in an empty log. */
  firstIndex(): number;
  /** The index of the last entry, or 0 if the log never held one. */
  lastIndex(): number;
  /** The term of an index in `[firstIndex - 1, lastIndex]`; undefined outside of it. `term(0)` is 0. */
  term(index: number): number | undefined;
  /** Returns entries in `[from, to)`: the first if there is one, then as many as fit in `bytesMax` of data. */
  entries(range: { from: number; to: number; bytesMax: number }): readonly Entry[];
}

/** An atomic write: after a crash, either all of it or none of it is present. */
export interface LogWrite {
  /** Present if it changed. */
  readonly hardState?: HardState;
  /** Contiguous entries. If the first index already exists, it and all later entries are replaced (section 5.3). */
  readonly entries: readonly Entry[];
  /** Present if a snapshot was taken or received. Takes effect before `entries`. */
  readonly compaction?: Compaction;
}

/** A new snapshot and the part of the log to discard. */
export interface Compaction {
  /** Replaces the previous snapshot. */
  readonly snapshot: Snapshot;
  /**
   * Entries below this index are dropped. At most `snapshot.index + 1`. If absent, all entries are dropped and the log
   * restarts after the snapshot, which came from the leader and does not match the local log.
   */
  readonly keepFrom?: number;
}

/** Stable storage. Writes become durable in the order in which they were handed over. */
export interface RaftLog extends LogReader {
  /**
   * Starts the write and returns immediately. Calls `done` when the write is durable, never synchronously. A returned
   * promise does not replace `done`. An error is fatal: the message loop stops and acknowledges nothing more.
   */
  append(write: LogWrite, done: (error: Error | null) => void): void;
}

/** May lose, delay, duplicate and reorder. `send` never throws and never blocks. */
export interface RaftNetwork {
  /** Sends the message. Its bytes are shared with the sender's log and must not be modified. */
  send(message: Message): void;
}

/**
 * The application's state machine. It receives the commands in log order, each once per process. After a restart, the
 * commands since the last snapshot are applied again.
 *
 * `apply`, `restore` and `snapshot` may return a promise. Until it settles, the loop makes no other call on the state
 * machine and completes no read, but it continues to vote, replicate and commit. Such a method must not wait for a
 * proposal, a read or a snapshot of its own node, which would wait for it in turn. The type of `snapshot` is
 * synchronous, so in TypeScript, use a {@link SnapshotStore} for asynchronous snapshots.
 */
export interface StateMachine {
  /**
   * Applies a command. If it returns a promise, later commands, reads and snapshots wait for it. Throwing or rejecting
   * stops the message loop permanently, because replicas must not diverge.
   */
  apply(entry: Entry): void;
  /**
   * Does the slow part of {@link snapshot} in advance. Entries are still applied meanwhile. The snapshot is taken with
   * the first entries applied after `done`, which may be called synchronously.
   */
  prepareSnapshot?(done: () => void): void;
  /**
   * Serializes everything applied so far. Implement both this and {@link restore}, or neither, in which case the log is
   * never compacted. If it throws, the error goes to `onSnapshotError` and the log is kept until the next attempt.
   */
  snapshot?(): Uint8Array;
  /** Replaces all state with the bytes that some replica's {@link snapshot} returned. It may return a promise. */
  restore?(data: Uint8Array): void;
}

/**
 * Keeps snapshots outside the log, so that none has to fit in memory. It takes the place of the state machine's
 * `snapshot` and `restore`. Before the loop starts, remove every snapshot except the one that the log refers to.
 */
export interface SnapshotStore {
  /**
   * Captures the state before it returns, and resolves once the snapshot is durable. Commands are applied meanwhile.
   * Only one snapshot is taken at a time. After a failure, the next attempt follows an interval later.
   */
  take(): PromiseLike<StoredSnapshot>;
  /** Replaces all state with a snapshot. It may be called while a snapshot is being taken. A failure stops the loop. */
  restore(snapshot: StoredSnapshot): PromiseLike<void>;
  /** Resolves to exactly these bytes of a snapshot. After a failure, the leader takes a new snapshot. */
  read(snapshot: StoredSnapshot, offset: number, sizeBytes: number): PromiseLike<Uint8Array>;
  /**
   * Writes the next chunk of the leader's snapshot. Chunks arrive in order, one at a time, and a chunk at offset 0
   * replaces an unfinished snapshot. After the last chunk, it resolves to the snapshot once that is durable. After a
   * failure, the transfer restarts.
   */
  receive(chunk: SnapshotChunk): PromiseLike<StoredSnapshot | undefined>;
  /**
   * Deletes a snapshot that neither the durable log, a restore nor a transfer needs. Called during `tick`. After a
   * failure, it is called again after the next snapshot.
   */
  remove(snapshot: StoredSnapshot): PromiseLike<void>;
}

/** Uniform numbers for election timeouts. Injected, so that a run can be replayed from its seed. */
export interface Random {
  /** An integer in `[0, bound)`. */
  below(bound: number): number;
}

/**
 * A monotonic clock, used only for lease reads. It must keep running while the process is suspended, as CLOCK_MONOTONIC
 * does.
 */
export interface MonotonicClock {
  /** Milliseconds since an arbitrary start; never goes back. */
  nowMs(): number;
}

/**
 * Receives the node's events for validation against the specification. `formatTraceEvent` turns an event into a line.
 */
export interface RaftTrace {
  /** Called from inside the node, so it must not call the node or throw. It may retain the event. */
  record(event: TraceEvent): void;
}
