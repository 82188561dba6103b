import { inspect } from "node:util";
import { type BatchCommand, type BatchHeader, decodeBatch, decodeVersionEntry } from "./batch.ts";
import { CommandRejection, isRejection, messageOf, RaftNodeError, rejectionCodeOf } from "./errors.ts";
import { captureState, isThenable, type StateMachine } from "./machine.ts";
import {
  type KeptBatch,
  type KeptRequest,
  type KeptResult,
  keepResult,
  RequestResults,
  type Session,
  Sessions,
} from "./sessions.ts";
import { decodeValue, type Encoded, encodeSmallValue, encodeValue } from "./values.ts";

/** After this much time in the state machine, the event loop gets a turn, so that heartbeats are not delayed. */
const TURN_MS = 10;
/** Maximum size of a result that is kept for a request id. */
const REQUEST_RESULT_BYTES_MAX = 64 * 1024;
/** Maximum size of any other result that is kept. Every node encodes it, although it is rarely needed. */
const RESULT_BYTES_MAX = 2 * 1024;
/** Approximate memory of a log entry without its data. */
const ENTRY_OVERHEAD_BYTES = 200;
/** The newest format of a snapshot's header. Version 1 of a state machine writes format 1, which has no `machine`. */
const SNAPSHOT_VERSION = 2;
const FIRST_VERSIONS = { inEffect: 1, ofRecords: 1 };
/** How an error shows a command: on one line, with control characters escaped. */
const COMMAND_FORMAT = { depth: 5, breakLength: Number.POSITIVE_INFINITY, compact: true, maxStringLength: 200 };
const SHOWN_LENGTH_MAX = 2000;

/** The first record of a snapshot. The kept requests follow, and then the application's records. */
interface SnapshotHeader {
  readonly version: number;
  readonly commands: number;
  readonly intervals: number;
  readonly sessions: readonly Session[];
  readonly requests: number;
  /** The versions of the state machine. That of the records is never the lower one. */
  readonly machine?: { readonly inEffect: number; readonly ofRecords: number };
}

/** Receives the results of one batch of this process. */
export interface BatchListener {
  resolve(position: number, result: unknown): void;
  reject(position: number, error: unknown): void;
  /** The command was applied earlier. */
  settleFrom(position: number, result: KeptResult): void;
  /** The batch was applied without its commands. */
  discard(): void;
}

export interface ReplicaOptions {
  readonly machine: StateMachine;
  /** The version of the state machine. */
  readonly version: number;
  readonly snapshotIntervalBytes: number;
  readonly snapshotIntervalCommands: number;
  /** Returns the listener if this process submitted the batch, and it is applied now. */
  readonly onBatch: (header: BatchHeader, isAdmitted: boolean) => BatchListener | undefined;
  /** Called after a snapshot has replaced the sessions. */
  readonly onRestored: () => void;
  /** Called for each entry, with the log's total growth before and after it, in snapshot intervals. */
  readonly onGrowth: (before: number, after: number) => void;
}

/** A capture of the replicated state. */
export interface Capture {
  /** The node's own records, already encoded or no longer changing. */
  readonly header: Encoded;
  readonly requests: readonly KeptRequest[];
  /** What the state machine's `snapshot` returned. */
  readonly state: unknown;
}

interface Activity {
  readonly what: string;
  readonly sinceMs: number;
}

interface Run {
  readonly commands: readonly BatchCommand[];
  readonly kept: KeptBatch;
  /** Has one element for each command that is done. */
  readonly results: readonly KeptResult[];
  readonly listener: BatchListener | undefined;
}

/**
 * The replicated state of one node: the application's state machine, and the sessions that guard it against retries.
 *
 * The message loop starts reads and snapshots only between entries. If they are asynchronous, they {@link hold} back the
 * next entry.
 */
export class Replica {
  sessions = new Sessions();
  /** Number of commands that the state includes. */
  commands = 0;
  /** The state machine's version in effect. A new group starts with the version of the node that creates it. */
  version: number;
  readonly #options: ReplicaOptions;
  readonly #holds = new Map<Promise<unknown>, Activity>();
  #running: Activity | null = null;
  #requests = new RequestResults();
  #intervals = 0;
  #turnMs = 0;
  #isStopped = false;
  #current: Promise<unknown> = Promise.resolve();

  constructor(options: ReplicaOptions) {
    this.#options = options;
    this.version = options.version;
  }

  /** The oldest asynchronous call into the state machine that has not finished. */
  get activity(): Activity | null {
    return this.#running ?? this.#holds.values().next().value ?? null;
  }

  /** Keeps the state unchanged until the promise settles. Its error is the caller's to handle. */
  hold(what: string, until: Promise<unknown>): void {
    const release = (): void => void this.#holds.delete(hold);
    const hold = until.then(release, release);
    this.#holds.set(hold, { what, sinceMs: performance.now() });
  }

  /** Applies a log entry. Returns a promise only if it has to wait. */
  apply(data: Uint8Array): Promise<void> | undefined {
    if (this.#holds.size > 0) return this.#track(Promise.all(this.#holds.keys()).then(() => this.apply(data)));
    const version = decodeVersionEntry(data);
    if (version !== null) {
      this.#requireSupport(version, "the group has moved to");
      this.version = Math.max(this.version, version);
      return undefined;
    }
    const { snapshotIntervalBytes, snapshotIntervalCommands, onBatch, onGrowth } = this.#options;
    const { header, commands } = decodeBatch(data);
    const before = this.#intervals;
    const bytes = data.length + ENTRY_OVERHEAD_BYTES;
    this.#intervals += Math.max(bytes / snapshotIntervalBytes, commands.length / snapshotIntervalCommands);
    onGrowth(before, this.#intervals);
    const kept = this.sessions.admit(header);
    const listener = onBatch(header, kept !== null);
    if (kept === null) return undefined;
    if (commands.length === 0) listener?.discard();
    const run = { commands, kept, results: kept.results, listener };
    const waiting = this.#advance(run);
    return waiting && this.#track(this.#finish(run, waiting));
  }

  /** Captures the state. Requires an idle state machine. */
  capture(): Capture {
    const requests = this.#requests.all();
    const { machine, version: own } = this.#options;
    const { state, version: ofRecords } = captureState(machine, { own, inEffect: this.version });
    const header: SnapshotHeader = {
      ...(ofRecords === 1
        ? { version: 1 }
        : { version: SNAPSHOT_VERSION, machine: { inEffect: this.version, ofRecords } }),
      commands: this.commands,
      intervals: this.#intervals,
      sessions: this.sessions.all(),
      requests: requests.length,
    };
    return { header: encodeValue(header, "a session"), requests, state };
  }

  /** Replaces the state with the records of a snapshot. */
  restore(records: AsyncIterator<unknown>): Promise<void> {
    return this.#track(this.#restore(records));
  }

  /** Applies nothing more. Resolves once the state machine is idle. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    // The message loop has received any error.
    await Promise.allSettled([this.#current, ...this.#holds.keys()]);
  }

  #requireSupport(version: number, subject: string): void {
    const own = this.#options.version;
    if (version <= own) return;
    const problem = `${subject} version ${version} of the state machine, but this node has version ${own}`;
    throw new RaftNodeError("machineOutdated", `${problem}; start it with the newer code`);
  }

  #track(work: Promise<void>): Promise<void> {
    this.#current = work;
    return work;
  }

  async #restore(records: AsyncIterator<unknown>): Promise<void> {
    await Promise.all(this.#holds.keys());
    const header = (await records.next()).value as SnapshotHeader;
    if (header.version !== 1 && header.version !== SNAPSHOT_VERSION) {
      throw new RaftNodeError("storageFailed", `a snapshot has format ${header.version}; upgrade @chronik/raft-node`);
    }
    const { inEffect, ofRecords } = header.machine ?? FIRST_VERSIONS;
    this.#requireSupport(ofRecords, "a snapshot was written by");
    const requests = new RequestResults();
    for (let left = header.requests; left > 0; left--) requests.add((await records.next()).value as KeptRequest);
    if (this.#isStopped) return;
    await this.#restoreMachine(records, ofRecords);
    this.version = inEffect;
    this.sessions = new Sessions(header.sessions);
    this.#requests = requests;
    this.commands = header.commands;
    this.#intervals = header.intervals;
    this.#options.onRestored();
  }

  async #restoreMachine(records: AsyncIterator<unknown>, version: number): Promise<void> {
    // The state machine may catch a read error, or wrap it. Its state is incomplete either way.
    let readError: unknown;
    let hasRead = false;
    const next = (): Promise<IteratorResult<unknown>> =>
      records.next().catch((error: unknown) => {
        readError = error;
        throw error;
      });
    this.#running = { what: "restore", sinceMs: performance.now() };
    try {
      const iterable = {
        [Symbol.asyncIterator]() {
          hasRead = true;
          return { next };
        },
      };
      await this.#options.machine.restore(iterable, { version });
      if (readError !== undefined) throw readError;
      if (!(await next()).done) throw new Error("it returned before it had read all records");
    } catch (cause) {
      const advice = hasRead ? "" : ". It receives an async iterable: for await (const record of records) …";
      throw readError ?? new RaftNodeError("machineFailed", `restore failed: ${messageOf(cause)}${advice}`, { cause });
    } finally {
      this.#running = null;
    }
  }

  async #finish(run: Run, first: Promise<unknown>): Promise<void> {
    for (let waiting: Promise<unknown> | undefined = first; waiting !== undefined; waiting = this.#advance(run)) {
      await waiting;
    }
  }

  /** Applies the remaining commands of a batch, until it has to wait for the promise that it returns. */
  #advance(run: Run): Promise<unknown> | undefined {
    let sinceMs = performance.now();
    while (run.results.length < run.commands.length && !this.#isStopped) {
      if (this.#turnMs >= TURN_MS) {
        this.#turnMs = 0;
        return new Promise((resolve) => setImmediate(resolve));
      }
      const result = this.#applyNext(run);
      if (result !== undefined) return this.#await(run, result, sinceMs);
      const nowMs = performance.now();
      this.#turnMs += nowMs - sinceMs;
      sinceMs = nowMs;
    }
    return undefined;
  }

  /** Returns the state machine's promise, if any. */
  #applyNext(run: Run): PromiseLike<unknown> | undefined {
    const position = run.results.length;
    const { requestId, command } = run.commands[position]!;
    const earlier = requestId === "" ? undefined : this.#requests.get(requestId);
    if (earlier !== undefined) {
      keepResult(run.kept, earlier);
      run.listener?.settleFrom(position, earlier);
      return undefined;
    }
    let result: unknown;
    try {
      result = this.#options.machine.apply(decodeValue(command), { index: ++this.commands, version: this.version });
    } catch (error) {
      this.#onError(run, error);
      return undefined;
    }
    if (isThenable(result)) return result;
    this.#onResult(run, result);
    return undefined;
  }

  async #await(run: Run, pending: PromiseLike<unknown>, sinceMs: number): Promise<void> {
    this.#running = { what: "apply", sinceMs };
    try {
      await pending.then(
        (result) => this.#onResult(run, result),
        (error: unknown) => this.#onError(run, error),
      );
    } finally {
      this.#running = null;
      // An async function that does no I/O never returns to the event loop.
      this.#turnMs += performance.now() - sinceMs;
    }
  }

  #onResult(run: Run, result: unknown): void {
    const position = run.results.length;
    const bytesMax = run.commands[position]!.requestId === "" ? RESULT_BYTES_MAX : REQUEST_RESULT_BYTES_MAX;
    this.#keep(run, encodeSmallValue(result, bytesMax));
    run.listener?.resolve(position, result);
  }

  #onError(run: Run, cause: unknown): void {
    if (!isRejection(cause)) {
      const command = inspect(decodeValue(run.commands[run.results.length]!.command), COMMAND_FORMAT);
      const message =
        `apply failed for command ${this.commands}: ${messageOf(cause)}. The command stays in the log, so correct ` +
        "the cause and restart the node. Throw a CommandRejection only for an invalid command that every node " +
        "rejects, never for a local failure such as a full disk: the nodes would diverge. " +
        `The command is ${command.slice(0, SHOWN_LENGTH_MAX)}`;
      throw new RaftNodeError("machineFailed", message, { cause });
    }
    const position = run.results.length;
    const message = String(cause.message);
    const code = rejectionCodeOf(cause.code);
    this.#keep(run, { message, code });
    // A subclass may have set a code that cannot be kept. The first attempt must not differ from a retry.
    run.listener?.reject(position, Object.is(code, cause.code) ? cause : new CommandRejection(message, { code }));
  }

  #keep({ commands, kept, results }: Run, result: KeptResult): void {
    const { requestId } = commands[results.length]!;
    if (requestId !== "") this.#requests.add([requestId, result]);
    keepResult(kept, result);
  }
}
