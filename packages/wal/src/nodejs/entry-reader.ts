import { setImmediate as nextTurn } from "node:timers/promises";
import { entriesIn, type LogEntry } from "../entries.ts";
import { LogTruncatedError, OffsetOutOfRangeError, WalError } from "../errors.ts";
import { requireOptionalFunctions, requireOptions } from "../input/options.ts";
import { requireInteger, wrongType } from "../input/values.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { LoadedPart } from "../log/types.ts";
import type { Wal } from "../wal.ts";
import type { LogChanges, TruncationHistory } from "./log-changes.ts";

/** Maximum size of one disk read. */
const READ_BYTES = 256 * 1024;
/** Retry delay for durable entries that are not readable yet, because an earlier truncation waits for its file. */
const UNREADABLE_DELAY_MS = 10;
/** How long a follower and its caller may run before the event loop gets a turn. Recent entries need no I/O. */
const SLICE_MS = 2;

/** Options of `EntryLog.follow`. */
export interface FollowOptions {
  /** Aborts the iteration, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Called when the log was truncated before the iterator's next entry. Discard what you derived from the entries at or
   * after `offset`. The iterator awaits the result, and then continues at `offset`. If the log is truncated further in
   * the meantime, this is called again first. If it throws, so does the iterator. Default: the iterator throws a
   * `LogTruncatedError`.
   */
  readonly onTruncate?: ((offset: number) => unknown) | undefined;
}

export type EntryIterator = AsyncGenerator<LogEntry, void, undefined>;

/** The parts of an `EntryLog`. */
export interface EntrySource {
  readonly wal: Wal;
  readonly log: PartitionLog;
  readonly changes: LogChanges;
}

/**
 * One iteration over the durable entries of a log. Its entries are consecutive and belong to one history: after a
 * truncation it continues with the new entries. If it has already passed the truncation point, it first calls
 * `onTruncate`, or throws if there is none.
 */
export class EntryReader {
  readonly #source: EntrySource;
  /** The offset of the next entry. */
  #offset: number;
  #history: TruncationHistory;
  #signal: AbortSignal | undefined;
  #endsOnClose = false;
  /** Whether the caller has called `return` or `throw`. */
  #isEnded = false;

  constructor(source: EntrySource, fromOffset: number) {
    this.#source = source;
    this.#offset = fromOffset;
    this.#history = source.changes.latest;
  }

  /** Iterates up to the end of the log. */
  read(): EntryIterator {
    return this.#entries(null);
  }

  /** Iterates, and waits at the end of the log. */
  follow(options: FollowOptions): EntryIterator {
    // If the log is closed already, the first read throws.
    this.#endsOnClose = this.#source.log.state !== "closed";
    const entries = this.#entries({ options });
    // A generator queues `return` and `throw` after a pending `next`, which would wait for another entry.
    for (const name of ["return", "throw"] as const) {
      const finish = entries[name].bind(entries);
      entries[name] = (value: never) => {
        this.#isEnded = true;
        this.#source.changes.notify();
        return finish(value);
      };
    }
    return entries;
  }

  async *#entries(following: { readonly options: FollowOptions } | null): EntryIterator {
    const { wal, log } = this.#source;
    requireInteger("fromOffset", this.#offset);
    if (following !== null) checkOptions(following.options);
    const { signal, onTruncate } = following?.options ?? {};
    this.#signal = signal;
    let turnDueMs = performance.now() + SLICE_MS;
    for (;;) {
      const loaded = log.isRecent(this.#offset) ? null : await this.#readAhead();
      // No await from here to `#changed`, so that no notification is missed.
      signal?.throwIfAborted();
      if (this.#isEnded) return;
      const truncatedAt = this.#takeTruncations();
      if (truncatedAt < this.#offset) {
        if (!onTruncate) throw new LogTruncatedError(truncatedAt, this.#offset);
        this.#offset = truncatedAt;
        await onTruncate(truncatedAt);
        continue;
      }
      if (this.#endsOnClose && log.state === "closed") return;
      const range = { offset: this.#offset, bytesMax: READ_BYTES, endOffset: log.durableEndOffset };
      const batches = log.read(loaded === null ? range : { ...range, loaded });
      if (batches.length === 0) {
        const isAtEnd = this.#offset >= log.durableEndOffset;
        if (isAtEnd && following === null) return;
        if (wal.failure !== null) throw wal.failure;
        if (following === null && wal.diskFull) {
          throw new WalError("diskFull", `offset ${this.#offset} cannot be read until the disk has free space`);
        }
        await this.#changed(isAtEnd ? null : UNREADABLE_DELAY_MS);
        continue;
      }
      for (const entry of entriesIn(batches)) {
        // `read` takes no turns: a loop that appends for each entry would then read its own appends, and never end.
        if (following !== null && performance.now() >= turnDueMs) {
          await nextTurn();
          turnDueMs = performance.now() + SLICE_MS;
        }
        signal?.throwIfAborted();
        // The rest of the buffer may have been replaced while the caller handled the previous entry.
        if (this.#history.next !== null) break;
        if (following !== null && entry.offset < log.logStartOffset) throw new OffsetOutOfRangeError(entry.offset, log);
        this.#offset = entry.offset + 1;
        yield entry;
      }
    }
  }

  /** Returns the lowest offset at which the log was truncated since the last call, or infinity. */
  #takeTruncations(): number {
    let lowest = Number.POSITIVE_INFINITY;
    for (let truncation = this.#history.next; truncation !== null; truncation = truncation.next) {
      lowest = Math.min(lowest, truncation.offset);
      this.#history = truncation;
    }
    return lowest;
  }

  #readAhead(): Promise<LoadedPart | null> {
    const { log } = this.#source;
    const range = { offset: this.#offset, bytesMax: READ_BYTES, endOffset: log.durableEndOffset };
    return new Promise((resolve) => log.readAhead(range, resolve));
  }

  /** Resolves at the next change of the log, when the signal is aborted, or after the timeout. */
  #changed(timeoutMs: number | null): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        unsubscribe();
        clearTimeout(timer);
        this.#signal?.removeEventListener("abort", wake);
        resolve();
      };
      const unsubscribe = this.#source.changes.subscribe(wake);
      const timer = timeoutMs === null ? undefined : setTimeout(wake, timeoutMs);
      this.#signal?.addEventListener("abort", wake);
    });
  }
}

function checkOptions(options: FollowOptions): void {
  requireOptions("the options of follow", options, ["signal", "onTruncate"]);
  if ("aborted" in options) throw wrongType("the options of follow", "{ signal }", options);
  requireOptionalFunctions(options, ["onTruncate"]);
  const { signal } = options;
  if (signal === undefined || signal === null) return;
  if (typeof signal.throwIfAborted !== "function") throw wrongType("signal", "an AbortSignal", signal);
}
