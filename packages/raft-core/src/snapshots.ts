import { type Applier, isThenable, type LoopHost } from "./applier.ts";
import type { Snapshot } from "./entry.ts";
import { RaftError } from "./error.ts";
import type { MessageLoopOptions } from "./message-loop-options.ts";
import { copyOf, isBytes } from "./owned-bytes.ts";
import type { SnapshotStore, StateMachine } from "./ports.ts";
import type { RawNode, Ready } from "./raw-node.ts";
import type { ChunkToSend } from "./snapshot-transfer.ts";
import {
  decodeStoredSnapshot,
  encodeStoredSnapshot,
  type SnapshotChunk,
  type StoredSnapshot,
} from "./stored-snapshot.ts";

/** Receives the result of `MessageLoop.takeSnapshot`: null, or an error with the code `RAFT_SNAPSHOT_FAILED`. */
export type SnapshotCallback = (error: RaftError | null) => void;

export interface SnapshotsOptions extends LoopHost {
  readonly options: MessageLoopOptions;
  readonly stateMachine: StateMachine;
  readonly node: RawNode;
  readonly applier: Applier;
}

/**
 * The snapshots of a message loop: takes them when they are due, and moves the chunks between the node and a
 * {@link SnapshotStore}. A failure here loses nothing, because the log still has the entries, so it is only reported.
 */
export class Snapshots {
  error: RaftError | undefined;
  readonly #host: SnapshotsOptions;
  readonly #store: SnapshotStore | undefined;
  #state: "none" | "preparing" | "prepared" | "taking" = "none";
  /** The index of the last snapshot that was taken or that failed. The next one is due an interval later. */
  #attemptIndex = 0;
  /** The index of the last snapshot that was taken. */
  #takenIndex = 0;
  /** The index of the last snapshot that the node could not record yet. It is taken again with the next entries. */
  #rejectedIndex = 0;
  /** Set if the current snapshot is unreadable and has to be replaced. */
  #isReplacementDue = false;
  #requests: SnapshotCallback[] = [];
  /** The requests that the snapshot in progress serves. */
  #served: SnapshotCallback[] = [];
  /** The snapshots in the store, by name. */
  readonly #stored = new Map<string, StoredSnapshot>();
  #durableName: string | undefined;

  constructor(host: SnapshotsOptions) {
    this.#host = host;
    this.#store = host.options.snapshotStore;
    const snapshot = host.options.log.snapshot();
    if (snapshot === undefined || this.#store === undefined) return;
    const stored = decodeStoredSnapshot(snapshot);
    this.#stored.set(stored.name, stored);
    this.#durableName = stored.name;
  }

  request(callback: SnapshotCallback = () => {}): void {
    if (this.#store !== undefined || this.#host.stateMachine.snapshot !== undefined) this.#requests.push(callback);
    else callback(new RaftError("RAFT_SNAPSHOT_FAILED", "the state machine does not implement snapshot"));
  }

  /** Fails the pending requests. */
  stop(): void {
    const error = new RaftError("RAFT_SNAPSHOT_FAILED", "the message loop is not running");
    for (const callback of [...this.#served.splice(0), ...this.#requests.splice(0)]) callback(error);
  }

  takeIfDue(): void {
    const { applier, stateMachine, options, isRunning } = this.#host;
    if (!isRunning() || applier.isBusy || this.#state === "taking") return;
    if (this.#store === undefined && stateMachine.snapshot === undefined) return;
    const restoredIndex = applier.restored?.index ?? 0;
    if (applier.applied <= Math.max(this.#takenIndex, restoredIndex)) {
      for (const callback of this.#requests.splice(0)) callback(null);
      return;
    }
    const sinceAttempt = applier.applied - Math.max(this.#attemptIndex, restoredIndex);
    const isRequested = this.#requests.length > 0 || this.#isReplacementDue;
    const isDue = sinceAttempt >= (options.snapshotIntervalEntries ?? 10_000) && applier.applied > this.#rejectedIndex;
    if (!isRequested && !isDue) return;
    const prepares = stateMachine.prepareSnapshot !== undefined;
    if (prepares && this.#state === "none") this.#prepare();
    if (!prepares || this.#state === "prepared") this.#take(applier.applied);
  }

  /** Reads and writes the chunks of a Ready. */
  transfer({ chunksToSend, chunkToStore }: Ready): void {
    if (chunksToSend !== undefined) for (const chunk of chunksToSend) this.#send(chunk);
    if (chunkToStore !== undefined) this.#receive(chunkToStore);
  }

  /** Called when a write with a compaction is durable. */
  onDurable(snapshot: Snapshot): void {
    if (this.#store !== undefined) this.#durableName = decodeStoredSnapshot(snapshot).name;
  }

  /** Removes the stored snapshots that are neither current, nor being sent or restored. */
  removeUnused(): void {
    const { node, applier } = this.#host;
    if (this.#stored.size < 2) return;
    const used = node.storedSnapshots().map(({ name }) => name);
    // Until the log's reference to the current snapshot is durable, a restart may find any earlier one.
    if (used[0] !== this.#durableName) return;
    if (applier.restored !== undefined && applier.applied < applier.restored.index) {
      used.push(decodeStoredSnapshot(applier.restored).name);
    }
    for (const [name, stored] of this.#stored) {
      if (used.includes(name)) continue;
      this.#stored.delete(name);
      const onError = (error: unknown) => this.#report("cannot remove an old snapshot", error);
      this.#attempt(() => this.#store!.remove(stored), { onResult: () => {}, onError });
    }
  }

  #prepare(): void {
    const { stateMachine, applier, resume } = this.#host;
    this.#state = "preparing";
    let isCalling = true;
    const done = (): void => {
      if (this.#state !== "preparing") return;
      this.#state = "prepared";
      if (!isCalling && this.#requests.length > 0) resume(() => this.takeIfDue());
    };
    const onError = (error: unknown): void => {
      this.#served.push(...this.#requests.splice(0));
      this.#fail(applier.applied, error);
    };
    this.#attempt(() => stateMachine.prepareSnapshot!(done), { onResult: () => {}, onError });
    isCalling = false;
  }

  #take(index: number): void {
    const { stateMachine, applier } = this.#host;
    const store = this.#store;
    this.#state = "taking";
    this.#isReplacementDue = false;
    this.#served = this.#requests.splice(0);
    // A store captures the state at once. The state machine's own snapshot may read it until its promise settles.
    let isPaused = false;
    const finish = (): void => (isPaused ? applier.continue() : this.takeIfDue());
    const start = (): unknown => {
      const result: unknown = store === undefined ? stateMachine.snapshot!() : store.take();
      isPaused = store === undefined && isThenable(result);
      if (isPaused) applier.pause();
      return result;
    };
    this.#attempt(start, {
      onResult: (result) => {
        this.#record(index, result);
        finish();
      },
      onError: (error) => {
        this.#fail(index, error);
        finish();
      },
    });
  }

  #record(index: number, result: unknown): void {
    const { node, options } = this.#host;
    let data: Uint8Array;
    try {
      data = this.#dataOf(result);
    } catch (error) {
      return this.#fail(index, error);
    }
    const keep = {
      entries: options.snapshotKeepEntries ?? 1000,
      bytes: options.snapshotKeepBytes ?? Number.POSITIVE_INFINITY,
    };
    const isRecorded = node.compact(data, node.keepFrom(index, keep), index);
    const isCovered = isRecorded || node.status().snapshotIndex >= index;
    this.#state = "none";
    if (isCovered) {
      this.#attemptIndex = this.#takenIndex = index;
      this.error = undefined;
    } else this.#rejectedIndex = index;
    const error = isCovered ? null : new RaftError("RAFT_SNAPSHOT_FAILED", "the node is still catching up; try again");
    for (const callback of this.#served.splice(0)) callback(error);
  }

  #dataOf(result: unknown): Uint8Array {
    if (this.#store === undefined) {
      if (isBytes(result)) return copyOf(result);
      throw new TypeError(`snapshot must return a Uint8Array, not ${Object.prototype.toString.call(result)}`);
    }
    const stored = result as StoredSnapshot;
    const data = encodeStoredSnapshot(stored);
    this.#stored.set(stored.name, stored);
    return data;
  }

  #fail(index: number, cause: unknown): void {
    this.#state = "none";
    this.#attemptIndex = index;
    const error = this.#report(`cannot take a snapshot at entry ${index}`, cause);
    for (const callback of this.#served.splice(0)) callback(error);
  }

  #send({ message, snapshot, sizeBytes }: ChunkToSend): void {
    const { node, options } = this.#host;
    const isCurrent = () => node.storedSnapshots()[0]?.name === snapshot.name;
    this.#attempt(() => this.#store!.read(snapshot, message.offset, sizeBytes), {
      onResult: (data) => options.network.send({ ...message, data: data as Uint8Array }),
      onError: (error) => {
        // The transfer has ended, and its snapshot was removed during the read.
        if (!this.#stored.has(snapshot.name)) return;
        node.chunkUnreadable(message.to);
        this.#isReplacementDue ||= isCurrent() && this.#state !== "taking";
        this.#report(`cannot read the snapshot at entry ${message.snapshotIndex}; taking a new one`, error);
        this.takeIfDue();
      },
    });
  }

  #receive(chunk: SnapshotChunk): void {
    const { node } = this.#host;
    this.#attempt(() => this.#store!.receive(chunk), {
      onResult: (result) => {
        const stored = result as StoredSnapshot | undefined;
        if (stored !== undefined) {
          this.#stored.set(stored.name, stored);
          this.error = undefined;
        }
        node.chunkStored(stored);
      },
      onError: (error) => {
        node.chunkFailed();
        this.#report("cannot store the leader's snapshot", error);
      },
    });
  }

  /** Calls the application, and passes its result or error on, immediately or when its promise settles. */
  #attempt(call: () => unknown, next: { onResult(result: unknown): void; onError(error: unknown): void }): void {
    const { resume } = this.#host;
    let result: unknown;
    try {
      result = call();
    } catch (error) {
      return next.onError(error);
    }
    if (!isThenable(result)) return next.onResult(result);
    result.then(
      (value) => resume(() => next.onResult(value)),
      (error) => resume(() => next.onError(error)),
    );
  }

  #report(what: string, cause: unknown): RaftError {
    const reason = (cause as Error | undefined)?.message ?? String(cause);
    const error = new RaftError("RAFT_SNAPSHOT_FAILED", `${what}: ${reason}`, cause);
    this.error = error;
    this.#host.options.onSnapshotError?.(error);
    return error;
  }
}
