import { inspect } from "node:util";
import { type BatchCommand, type BatchHeader, decodeBatch } from "./batch.ts";
import type { Divergence } from "./comparison/divergence.ts";
import { ResultDigests } from "./comparison/result-digests.ts";
import { type Control, decodeControl } from "./control.ts";
import { CommandRejection, isRejection, messageOf, RaftNodeError, rejectionCodeOf } from "./errors.ts";
import { checkHeader, type GroupCapture, GroupState } from "./group-state.ts";
import { History } from "./history.ts";
import { captureState, isThenable, type StateMachine } from "./machine.ts";
import { restoreMachine } from "./machine-restore.ts";
import type { Storage } from "./ports.ts";
import { earlierOutcome } from "./requests/earlier-outcome.ts";
import { type KeptBatch, type KeptResult, keepResult, UNKNOWN } from "./sessions.ts";
import { StoredState } from "./stored-state.ts";
import { digestOf } from "./value-digest.ts";
import { decodeValue, encodeSmallValue } from "./values.ts";

/** After this much time in the state machine, the event loop gets a turn, so that heartbeats are not delayed. */
const TURN_MS = 10;
/** Maximum size of a result that is kept for a request id. */
const REQUEST_RESULT_BYTES_MAX = 64 * 1024;
/** Maximum size of any other result that is kept. Every node encodes it, although it is rarely needed. */
const RESULT_BYTES_MAX = 2 * 1024;
/** Approximate memory of a log entry without its data. */
const ENTRY_OVERHEAD_BYTES = 200;
/** How an error shows a command: on one line, with control characters escaped. */
const COMMAND_FORMAT = { depth: 5, breakLength: Number.POSITIVE_INFINITY, compact: true, maxStringLength: 200 };
const SHOWN_LENGTH_MAX = 2000;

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
  readonly storage: Storage;
  readonly divergence: Divergence;
  readonly snapshotIntervalBytes: number;
  readonly snapshotIntervalCommands: number;
  /** Returns the listener if this process submitted the batch, and it is applied now. */
  readonly onBatch: (header: BatchHeader, isAdmitted: boolean) => BatchListener | undefined;
  /** Called at a `digest` entry, while the state machine is idle. */
  readonly onDigestEntry: (urgentFor: number | null) => void;
  /** Resolves once nothing reads a captured state. */
  readonly beforeRestore: () => Promise<void>;
  /** Called after a snapshot has replaced the sessions, and unless it is on disk already, the state. */
  readonly onRestored: (isRebuilt: boolean) => void;
  /** Called for each entry, with the log's total growth before and after it, in snapshot intervals. */
  readonly onGrowth: (before: number, after: number) => void;
}

/** A capture of the replicated state. */
export interface Capture extends GroupCapture {
  /** What the state machine's `snapshot` returned. */
  readonly state: unknown;
}

interface Activity {
  readonly what: string;
  readonly sinceMs: number;
}

interface Run {
  readonly data: Uint8Array;
  /** The index of the last command before the batch. */
  readonly before: number;
  omitted: Map<number, "rejected" | "repeated"> | null;
  /** Of the current command, if it has a request id. */
  fingerprint: number;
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
  /** A new group starts with the version of the node that creates it. */
  state: GroupState;
  isRestored = false;
  readonly results = new ResultDigests();
  readonly history = new History();
  readonly stored: StoredState;
  readonly #options: ReplicaOptions;
  readonly #holds = new Map<Promise<unknown>, Activity>();
  #running: Activity | null = null;
  #waitingSinceMs: number | null = null;
  #turnMs = 0;
  #isStopped = false;
  #current: Promise<unknown> = Promise.resolve();

  constructor(options: ReplicaOptions) {
    this.#options = options;
    this.state = new GroupState(options.version);
    this.stored = new StoredState(options.machine, options.storage);
  }

  /** Whether a state machine on disk has commands that the node has not reached again since its start. */
  get isBehindMachine(): boolean {
    return this.state.commands < this.stored.index;
  }

  /** How long the next entry has been held back. */
  get waitedMs(): number {
    return this.#waitingSinceMs === null ? 0 : performance.now() - this.#waitingSinceMs;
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
    if (this.#holds.size > 0) {
      this.#waitingSinceMs ??= performance.now();
      return this.#track(Promise.all(this.#holds.keys()).then(() => this.apply(data)));
    }
    this.#waitingSinceMs = null;
    const control = decodeControl(data);
    if (control !== null) {
      this.#grow(data, 0);
      this.#applyControl(control);
      return undefined;
    }
    const { header, commands } = decodeBatch(data);
    this.#grow(data, commands.length);
    const kept = this.state.sessions.admit(header);
    const listener = this.#options.onBatch(header, kept !== null);
    if (kept === null) return undefined;
    if (commands.length === 0) listener?.discard();
    const before = this.state.commands;
    const run = { data, before, omitted: null, fingerprint: 0, commands, kept, results: kept.results, listener };
    const waiting = this.#advance(run);
    return waiting && this.#track(this.#finish(run, waiting));
  }

  /** Captures the state. Requires an idle state machine. */
  capture(): Capture {
    if (this.isBehindMachine) throw new Error("the node has not caught up with its state machine");
    const { machine, version: own, divergence } = this.#options;
    const { state, version } = captureState(machine, { own, inEffect: this.state.version });
    return { ...this.state.capture(version, divergence.finding), state };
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

  #grow(data: Uint8Array, commands: number): void {
    const { snapshotIntervalBytes, snapshotIntervalCommands, onGrowth } = this.#options;
    const before = this.state.intervals;
    const bytes = data.length + ENTRY_OVERHEAD_BYTES;
    this.state.intervals += Math.max(bytes / snapshotIntervalBytes, commands / snapshotIntervalCommands);
    onGrowth(before, this.state.intervals);
  }

  #applyControl(control: Control): void {
    const { state } = this;
    if (control.kind === "version") {
      this.#requireSupport(control.version, "the group has moved to");
      state.version = Math.max(state.version, control.version);
      state.level = 2;
    } else if (control.kind === "digest") this.#options.onDigestEntry(control.urgentFor);
    else if (control.kind === "time") state.oldRequests.limitTo(control.timeMs);
    else if (control.kind === "metadata") {
      const others = [...state.metadata].filter(([storage]) => control.members.includes(storage));
      state.metadata = new Map([...others, [control.storage, control.metadata]]);
    } else throw new Error("a log entry is of an unknown kind; upgrade @chronik/raft-node");
  }

  async #restore(records: AsyncIterator<unknown>): Promise<void> {
    const { machine, divergence, beforeRestore, onRestored } = this.#options;
    await Promise.all([beforeRestore(), ...this.#holds.keys()]);
    const header = checkHeader((await records.next()).value);
    const state = await GroupState.read(header, records);
    if (this.#isStopped) return;
    divergence.onRestore(header.divergence ?? null);
    const isStored = await this.stored.covers(state.commands);
    const version = isStored ? state.version : (header.machine?.ofRecords ?? 1);
    this.#requireSupport(version, "a snapshot was written by");
    if (!isStored) {
      this.#running = { what: "restore", sinceMs: performance.now() };
      await this.stored
        .replace(() => restoreMachine(machine, records, { version, position: this.stored.positionOf(state.commands) }))
        .finally(() => {
          this.#running = null;
        });
    }
    this.state = state;
    this.isRestored = true;
    const last = Math.max(state.commands, this.stored.index);
    this.results.skipTo(last);
    this.history.skipTo(last);
    onRestored(!isStored);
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
    const { data, before, omitted } = run;
    const last = this.state.commands;
    if (last > Math.max(before, this.stored.index) && !this.#isStopped)
      this.history.add({ data, before, last, omitted });
    return undefined;
  }

  /** Returns the state machine's promise, if any. */
  #applyNext(run: Run): PromiseLike<unknown> | undefined {
    const position = run.results.length;
    const { requestId, command: encoded } = run.commands[position]!;
    const { state, stored } = this;
    const { machine } = this.#options;
    const command = requestId !== "" || state.commands >= stored.index ? decodeValue(encoded) : undefined;
    if (requestId !== "") {
      run.fingerprint = digestOf(command);
      const earlier = earlierOutcome(state, requestId, run.fingerprint);
      if (earlier !== undefined) {
        omit(run, "repeated");
        keepResult(run.kept, earlier);
        run.listener?.settleFrom(position, earlier);
        return undefined;
      }
    }
    const index = ++state.commands;
    // This process has submitted the command, so the state machine cannot have stored it before the start.
    if (index <= stored.index && run.listener !== undefined) throw stored.aheadOfLog();
    let result: unknown;
    try {
      if (index > stored.index) {
        const id = requestId === "" ? undefined : (JSON.parse(requestId) as string);
        const context = { index, version: state.version, requestId: id, position: stored.positionOf(index) };
        result = machine.apply(command, context);
      } else if (requestId !== "") result = machine.storedResult?.(index);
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
    const isUnknown = result === undefined && this.state.commands <= this.stored.index;
    const kept = isUnknown ? UNKNOWN : encodeSmallValue(result, bytesMax);
    this.#keep(run, kept, kept === null || isUnknown ? 0 : digestOf(result));
    run.listener?.resolve(position, result);
  }

  #onError(run: Run, cause: unknown): void {
    if (!isRejection(cause)) {
      const command = inspect(decodeValue(run.commands[run.results.length]!.command), COMMAND_FORMAT);
      const message =
        `apply failed for command ${this.state.commands}: ${messageOf(cause)}. The command stays in the log, so correct ` +
        "the cause and restart the node. Throw a CommandRejection only for an invalid command that every node " +
        "rejects, never for a local failure such as a full disk: the nodes would diverge. " +
        `The command is ${command.slice(0, SHOWN_LENGTH_MAX)}`;
      throw new RaftNodeError("machineFailed", message, { cause });
    }
    const position = run.results.length;
    const message = String(cause.message);
    const code = rejectionCodeOf(cause.code);
    omit(run, "rejected");
    // The message does not count, because a new release of the application may reword it.
    this.#keep(run, { message, code }, digestOf(`rejected ${code}`));
    // A subclass may have set a code that cannot be kept. The first attempt must not differ from a retry.
    run.listener?.reject(position, Object.is(code, cause.code) ? cause : new CommandRejection(message, { code }));
  }

  #keep({ commands, kept, results, fingerprint }: Run, result: KeptResult, digest: number): void {
    const { requestId } = commands[results.length]!;
    if (requestId !== "") this.state.remember([requestId, result, fingerprint]);
    if (this.state.commands > this.stored.index) this.results.add(this.state.commands, digest);
    keepResult(kept, result);
  }
}

function omit(run: Run, reason: "rejected" | "repeated"): void {
  run.omitted ??= new Map();
  run.omitted.set(run.results.length, reason);
}
