import { errorCodes } from "@chronik/kafka-protocol";
import type { TimerHandle } from "@chronik/wal";
import { assert } from "@chronik/wal/internal";
import type { TransactionEnd } from "../partitions/index.ts";
import type { Clock, Timers } from "../ports.ts";
import { APPEND_TIMEOUT_MS, APPENDS_IN_FLIGHT_MAX } from "./limits.ts";
import type {
  CoordinatorLog,
  CoordinatorRecord,
  LedPartition,
  TransactionalProducer,
  VerifiedProducer,
} from "./ports.ts";
import type { ShardState } from "./shard-state.ts";

type Done = (error: number) => void;

/** Records or a transaction marker. */
interface Entry<Stored> {
  /** Position among this writer's appends. */
  readonly sequence: number;
  isApplied: boolean;
  readonly records: readonly Stored[];
  readonly producer: TransactionalProducer | null;
  readonly end: TransactionEnd | null;
}

interface Append<Stored> {
  readonly entry: Entry<Stored>;
  /** Monotonic time. */
  readonly deadlineMs: number;
  /** Null once the caller has been notified. */
  done: Done | null;
  /** The log's result; null while pending. */
  error: number | null;
  /** Callbacks that wait for all appends up to this one. */
  settled: Done[];
}

/**
 * Appends the records of one shard and applies them to its state when they commit.
 *
 * Invariants:
 * - Only committed records are applied, in append order.
 * - Callers are notified in the same order, after the state has changed.
 * - An append that does not commit in time fails for its caller and is then in doubt. It is applied exactly when it is
 *   known to be committed: when a later append commits, or when the log confirms it.
 * - After {@link close} the state no longer changes, and all waiters have received NOT_LEADER_OR_FOLLOWER.
 */
export class ShardWriter<Stored> {
  readonly #at: LedPartition;
  readonly #encode: (record: Stored) => CoordinatorRecord;
  readonly #log: CoordinatorLog;
  readonly #clock: Pick<Clock, "monotonicMs">;
  readonly #timers: Timers;
  readonly #state: ShardState<Stored>;
  readonly #onLost: () => void;
  #inFlight: Append<Stored>[] = [];
  #inDoubt: Entry<Stored>[] = [];
  #timeout: TimerHandle | null = null;
  #closed = false;
  #lastSequence = 0;
  #appliedSequence = 0;

  /** `onLost` is called at most once, if the log reports loss of leadership or a storage failure. */
  constructor(options: {
    at: LedPartition;
    encode: (record: Stored) => CoordinatorRecord;
    log: CoordinatorLog;
    clock: Pick<Clock, "monotonicMs">;
    timers: Timers;
    state: ShardState<Stored>;
    onLost: () => void;
  }) {
    this.#at = options.at;
    this.#encode = options.encode;
    this.#log = options.log;
    this.#clock = options.clock;
    this.#timers = options.timers;
    this.#state = options.state;
    this.#onLost = options.onLost;
  }

  /**
   * Appends the records as one batch, transactional if `producer` is given. Calls `done` asynchronously with 0, the
   * log's error code, or REQUEST_TIMED_OUT after {@link APPEND_TIMEOUT_MS}. Throws ProtocolError if a record cannot be
   * encoded.
   */
  append(records: readonly Stored[], done: Done, producer?: VerifiedProducer): void {
    const entry = { sequence: ++this.#lastSequence, isApplied: false, records, producer: producer ?? null, end: null };
    this.#append(entry, done, () => {
      const encoded = records.map(this.#encode);
      return (onResult) => this.#log.append(this.#at, encoded, onResult, producer);
    });
  }

  /** Appends a transaction marker. `done` is as in {@link append}. */
  appendEnd(end: TransactionEnd, done: Done): void {
    const entry = { sequence: ++this.#lastSequence, isApplied: false, records: [], producer: null, end };
    this.#append(entry, done, () => (onResult) => this.#log.appendEnd(this.#at, end, onResult));
  }

  /**
   * Calls back, possibly before returning, when all appends so far have completed: with 0, NOT_LEADER_OR_FOLLOWER or
   * REQUEST_TIMED_OUT.
   */
  whenSettled(callback: Done): void {
    const last = this.#inFlight.at(-1);
    if (this.#closed) callback(errorCodes.NOT_LEADER_OR_FOLLOWER);
    else if (last === undefined) callback(errorCodes.NONE);
    else if (last.done === null) callback(errorCodes.REQUEST_TIMED_OUT);
    else last.settled.push(callback);
  }

  /** Whether a record that matches `concerns` has failed but may still commit. */
  isInDoubt(concerns: (record: Stored) => boolean): boolean {
    return (
      this.#inDoubt.some(({ records }) => records.some(concerns)) ||
      this.#inFlight.some(({ done, entry }) => done === null && entry.records.some(concerns))
    );
  }

  /** Returns the appends that are not applied yet but may commit, in log order. */
  unapplied(): Pick<Entry<Stored>, "records" | "producer">[] {
    const open = this.#inFlight.filter(({ error }) => !error || mayBeCommitted(error));
    return [...this.#inDoubt, ...open.map(({ entry }) => entry)];
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#timeout?.cancel();
    const abandoned = this.#inFlight;
    this.#inFlight = [];
    this.#inDoubt = [];
    for (const append of abandoned) {
      complete(append, { done: errorCodes.NOT_LEADER_OR_FOLLOWER, settled: errorCodes.NOT_LEADER_OR_FOLLOWER });
    }
  }

  /** If `prepare` throws, nothing has changed. */
  #append(entry: Entry<Stored>, done: Done, prepare: () => (onResult: Done) => void): void {
    if (this.#closed) return this.#timers.defer(() => done(errorCodes.NOT_LEADER_OR_FOLLOWER));
    if (this.#inFlight.length >= APPENDS_IN_FLIGHT_MAX) {
      return this.#timers.defer(() => done(errorCodes.NOT_ENOUGH_REPLICAS));
    }
    const write = prepare();
    const deadlineMs = this.#clock.monotonicMs() + APPEND_TIMEOUT_MS;
    const append: Append<Stored> = { entry, deadlineMs, done, error: null, settled: [] };
    this.#inFlight.push(append);
    this.#armTimeout(APPEND_TIMEOUT_MS);
    write((error) => {
      append.error = error;
      this.#drain();
    });
  }

  #drain(): void {
    while (!this.#closed && this.#inFlight.length > 0 && this.#inFlight[0]!.error !== null) {
      this.#settle(this.#inFlight.shift()!);
    }
  }

  #settle(append: Append<Stored>): void {
    const error = append.error!;
    if (isLost(error)) {
      this.#inFlight.unshift(append);
      this.close();
      this.#onLost();
      return;
    }
    if (error === errorCodes.NONE) {
      this.#resolveDoubts(this.#inDoubt.length);
      this.#apply(append.entry);
    } else if (mayBeCommitted(error)) this.#doubt(append.entry);
    complete(append, { done: error, settled: errorCodes.NONE });
  }

  /** All appends share one timer, which is rearmed for the remaining ones when it fires. */
  #armTimeout(delayMs: number): void {
    this.#timeout ??= this.#timers.set(delayMs, () => {
      this.#timeout = null;
      this.#expire();
    });
  }

  #expire(): void {
    const nowMs = this.#clock.monotonicMs();
    const error = errorCodes.REQUEST_TIMED_OUT;
    for (const append of [...this.#inFlight]) {
      if (append.deadlineMs > nowMs) break;
      complete(append, { done: error, settled: error });
    }
    const next = this.#inFlight.find(({ done }) => done !== null);
    if (next !== undefined) this.#armTimeout(Math.max(0, Math.ceil(next.deadlineMs - nowMs)));
  }

  #doubt(entry: Entry<Stored>): void {
    this.#inDoubt.push(entry);
    this.#log.whenCommitted(this.#at, (error) => {
      if (this.#closed) return;
      if (error === errorCodes.NONE) this.#resolveDoubts(this.#inDoubt.indexOf(entry) + 1);
      else {
        this.close();
        this.#onLost();
      }
    });
  }

  #resolveDoubts(count: number): void {
    for (const entry of this.#inDoubt.splice(0, count)) this.#apply(entry);
  }

  #apply(entry: Entry<Stored>): void {
    const { sequence, records, producer, end } = entry;
    assert(sequence > this.#appliedSequence, "coordinator records are applied once, in log order");
    this.#appliedSequence = sequence;
    entry.isApplied = true;
    if (end !== null) this.#state.applyEnd(end);
    for (const record of records) this.#state.apply(record, producer);
  }
}

/** Calls each callback at most once. A result that arrives after a timeout only affects the state. */
function complete(append: Append<unknown>, errors: { done: number; settled: number }): void {
  const { done, settled, entry } = append;
  assert(errors.done !== errorCodes.NONE || entry.isApplied, "a coordinator acknowledges only committed records");
  append.done = null;
  append.settled = [];
  done?.(errors.done);
  for (const callback of settled) callback(errors.settled);
}

/** Whether the leadership has ended or the log has failed, so that no further write can succeed. */
function isLost(error: number): boolean {
  return error === errorCodes.NOT_LEADER_OR_FOLLOWER || error === errorCodes.KAFKA_STORAGE_ERROR;
}

/** Whether the batch is in the log but not yet replicated. After any other error, nothing was written. */
function mayBeCommitted(error: number): boolean {
  return error === errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND || error === errorCodes.REQUEST_TIMED_OUT;
}

/** Maps a log error to a code that clients of all versions can handle. */
export function storingError(error: number): number {
  switch (error) {
    case errorCodes.NONE:
      return errorCodes.NONE;
    case errorCodes.NOT_LEADER_OR_FOLLOWER:
    case errorCodes.KAFKA_STORAGE_ERROR:
      return errorCodes.NOT_COORDINATOR;
    case errorCodes.MESSAGE_TOO_LARGE:
    case errorCodes.RECORD_LIST_TOO_LARGE:
      return errorCodes.UNKNOWN_SERVER_ERROR;
    // These occur only for transactional records, and producers handle them.
    case errorCodes.INVALID_PRODUCER_EPOCH:
    case errorCodes.INVALID_TXN_STATE:
      return error;
    default:
      return errorCodes.COORDINATOR_NOT_AVAILABLE;
  }
}
