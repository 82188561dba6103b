import type { Applier, LoopHost } from "./applier.ts";
import { describe, isBytes, isThenable, requireArgument } from "./arguments.ts";
import { callEach } from "./callbacks.ts";
import type { Snapshot } from "./entry.ts";
import { RaftError } from "./error.ts";
import { type MessageLoopOptions, type SnapshotPolicy, snapshotPolicyOf } from "./message-loop-options.ts";
import { copyOf } from "./owned-bytes.ts";
import type { ChunkToSend } from "./pending-chunks.ts";
import type { SnapshotStore, StateMachine } from "./ports.ts";
import type { RawNode, Ready } from "./raw-node.ts";
import { StoreContents } from "./store-contents.ts";
import {
  completedBy,
  decodeStoredSnapshot,
  encodeStoredSnapshot,
  parseReference,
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
  /** The chunks that are being read. A slow read outlasts the timeout after which the node asks for it again. */
  readonly #reading = new Set<string>();
  readonly #contents: StoreContents;
  readonly #policy: SnapshotPolicy;

  constructor(host: SnapshotsOptions) {
    this.#host = host;
    this.#policy = snapshotPolicyOf(host.options);
    this.#store = host.options.snapshotStore;
    const snapshot = this.#store && host.options.log.snapshot();
    this.#contents = new StoreContents(snapshot && decodeStoredSnapshot(snapshot));
  }

  request(callback: SnapshotCallback): void {
    if (this.#store !== undefined || this.#host.stateMachine.snapshot) this.#requests.push(callback);
    else callback(new RaftError("RAFT_SNAPSHOT_FAILED", "the state machine does not implement snapshot"));
  }

  /** Fails the pending requests. */
  stop(): void {
    const error = new RaftError("RAFT_SNAPSHOT_FAILED", "the message loop is not running");
    notify([...this.#served.splice(0), ...this.#requests.splice(0)], error);
  }

  takeIfDue(): void {
    const { applier, stateMachine, isRunning } = this.#host;
    if (!isRunning() || applier.isBusy || this.#state === "taking") return;
    if (this.#store === undefined && !stateMachine.snapshot) return;
    const restoredIndex = applier.restored?.index ?? 0;
    if (applier.applied <= Math.max(this.#takenIndex, restoredIndex)) {
      notify(this.#requests.splice(0), null);
      return;
    }
    const sinceAttempt = applier.applied - Math.max(this.#attemptIndex, restoredIndex);
    const isRequested = this.#requests.length > 0 || this.#isReplacementDue;
    const isDue = sinceAttempt >= this.#policy.intervalEntries && applier.applied > this.#rejectedIndex;
    if (!isRequested && !isDue) return;
    const prepares = Boolean(stateMachine.prepareSnapshot);
    if (prepares && this.#state === "none") this.#prepare();
    if (isRunning() && (!prepares || this.#state === "prepared")) this.#take(applier.applied);
  }

  /** Reads and writes the chunks of a Ready. */
  transfer({ chunksToSend, chunkToStore }: Ready): void {
    if (chunksToSend !== undefined) for (const chunk of chunksToSend) this.#send(chunk);
    if (chunkToStore !== undefined) this.#receive(chunkToStore);
  }

  /** Called before the log is given a write with a compaction. */
  onWritten(snapshot: Snapshot): void {
    if (this.#store !== undefined) this.#contents.onWritten(decodeStoredSnapshot(snapshot));
  }

  /** Called when the oldest such write is durable. */
  onDurable(): void {
    if (this.#store !== undefined) this.#contents.onDurable();
  }

  /** Removes the stored snapshots that are neither in the log, nor being sent or restored. */
  removeUnused(): void {
    const { node, applier } = this.#host;
    if (!this.#contents.hasOthers) return;
    const used = node.storedSnapshots();
    if (applier.restored !== undefined && applier.applied < applier.restored.index) {
      used.push(decodeStoredSnapshot(applier.restored));
    }
    for (const stored of this.#contents.takeUnused(used)) {
      const onError = (error: unknown): void => {
        this.#contents.onRemovalFailed(stored);
        this.#report("cannot remove an old snapshot", error);
      };
      this.#attempt(() => this.#store!.remove(stored), { onResult: () => {}, onError });
    }
  }

  #prepare(): void {
    const { stateMachine, applier, resume } = this.#host;
    this.#state = "preparing";
    let isCalling = true;
    let isFinished = false;
    const done = (): void => {
      if (isFinished) return;
      isFinished = true;
      this.#state = "prepared";
      if (!isCalling && this.#requests.length > 0) resume(() => this.takeIfDue());
    };
    const onError = (error: unknown): void => {
      if (isFinished) return this.#report("cannot prepare a snapshot", error);
      isFinished = true;
      this.#served.push(...this.#requests.splice(0));
      this.#fail(applier.applied, error);
    };
    const start = (): unknown => {
      const result: unknown = stateMachine.prepareSnapshot!(done);
      // An async method that takes no callback has finished when its promise resolves.
      return isThenable(result) && stateMachine.prepareSnapshot!.length === 0 ? result.then(done) : result;
    };
    this.#attempt(start, { onResult: () => {}, onError });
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
      check: (result) => this.#dataOf(result),
      onResult: (data) => {
        this.#record(index, data);
        finish();
      },
      onError: (error) => {
        this.#fail(index, error);
        finish();
      },
    });
  }

  #record(index: number, data: Uint8Array): void {
    const { node } = this.#host;
    if (this.#store !== undefined) this.#contents.add(parseReference(data)!);
    const isRecorded = node.compact(data, node.keepFrom(index, this.#policy.keep), index);
    const isCovered = isRecorded || node.status().snapshotIndex >= index;
    this.#state = "none";
    if (isCovered) {
      this.#attemptIndex = this.#takenIndex = index;
      this.error = undefined;
    } else this.#rejectedIndex = index;
    const error = isCovered ? null : new RaftError("RAFT_SNAPSHOT_FAILED", "the node is still catching up; try again");
    notify(this.#served.splice(0), error);
  }

  #dataOf(result: unknown): Uint8Array {
    if (this.#store !== undefined) return encodeStoredSnapshot(result as StoredSnapshot);
    requireArgument(isBytes(result), "snapshot must return a Uint8Array", result);
    return copyOf(result as Uint8Array);
  }

  #fail(index: number, cause: unknown): void {
    this.#state = "none";
    this.#attemptIndex = index;
    this.#report(`cannot take a snapshot at entry ${index}`, cause, this.#served.splice(0));
  }

  #send({ message, snapshot, sizeBytes }: ChunkToSend): void {
    const { node, options } = this.#host;
    const key = [message.to, message.term, message.offset, snapshot.name].join();
    if (this.#reading.has(key)) return;
    this.#reading.add(key);
    const isCurrent = () => node.storedSnapshots()[0]?.name === snapshot.name;
    this.#attempt(() => this.#store!.read(snapshot, message.offset, sizeBytes), {
      check: (data) => {
        if (isBytes(data) && data.length === sizeBytes) return options.zeroCopy ? data : copyOf(data);
        throw new TypeError(`read must return ${sizeBytes} bytes, not ${isBytes(data) ? data.length : describe(data)}`);
      },
      onResult: (data) => {
        this.#reading.delete(key);
        node.chunkSent(message.to);
        options.network.send({ ...message, data });
      },
      onError: (error) => {
        this.#reading.delete(key);
        // The transfer has ended, and its snapshot was removed during the read.
        if (!this.#contents.has(snapshot)) return;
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
      check: (result) => completedBy(chunk, result),
      onResult: (stored) => {
        if (stored !== undefined) {
          this.#contents.add(stored);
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
  #attempt<Result>(call: () => unknown, { check, onResult, onError }: Continuation<Result>): void {
    const { isRunning, resume } = this.#host;
    const accept = (value: unknown): void => {
      let checked: Result | undefined;
      try {
        checked = check?.(value);
      } catch (error) {
        return onError(error);
      }
      if (isRunning()) onResult(checked as Result);
    };
    if (!isRunning()) return;
    let result: unknown;
    try {
      result = call();
    } catch (error) {
      return onError(error);
    }
    if (!isThenable(result)) return accept(result);
    result.then(
      (value) => resume(() => accept(value)),
      (error) => resume(() => onError(error)),
    );
  }

  #report(what: string, cause: unknown, requests: readonly SnapshotCallback[] = []): void {
    const reason = (cause as Error | undefined)?.message ?? describe(cause);
    const error = new RaftError("RAFT_SNAPSHOT_FAILED", `${what}: ${reason}`, cause);
    this.error = error;
    notify([() => this.#host.options.onSnapshotError?.(error), ...requests], error);
  }
}

interface Continuation<Result> {
  /** Validates and copies the application's result. If it throws, the call has failed. */
  readonly check?: (result: unknown) => Result;
  readonly onResult: (result: Result) => void;
  readonly onError: (error: unknown) => void;
}

function notify(callbacks: readonly SnapshotCallback[], error: RaftError | null): void {
  callEach(callbacks, (callback) => callback(error));
}
