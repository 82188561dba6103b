import { entriesIn, type LogEntry } from "../entries.ts";
import { LogTruncatedError, OffsetOutOfRangeError, WalError } from "../errors.ts";
import { requireOptions } from "../input/options.ts";
import { requireInteger, wrongType } from "../input/values.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { LoadedPart } from "../log/types.ts";
import type { Wal } from "../wal.ts";
import type { LogChanges, TruncationHistory } from "./log-changes.ts";

/** Maximum size of one disk read. */
const READ_BYTES = 256 * 1024;
/** Retry delay for durable entries that are not readable yet, because an earlier truncation waits for its file. */
const UNREADABLE_DELAY_MS = 10;

export interface FollowOptions {
  /** Aborts the iteration, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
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
 * truncation it either continues with the new entries, or throws because it has already passed the truncation point.
 */
export class EntryReader {
  readonly #source: EntrySource;
  /** The offset of the next entry. */
  #offset: number;
  #history: TruncationHistory;
  #signal: AbortSignal | undefined;
  #endsOnClose = false;
  #isReturned = false;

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
    // A generator queues `return` after a pending `next`, which would wait for another entry.
    const finish = entries.return.bind(entries);
    entries.return = (value) => {
      this.#isReturned = true;
      this.#source.changes.notify();
      return finish(value);
    };
    return entries;
  }

  async *#entries(following: { readonly options: FollowOptions } | null): EntryIterator {
    const { wal, log } = this.#source;
    requireInteger("fromOffset", this.#offset);
    if (following !== null) this.#signal = signalOf(following.options);
    for (;;) {
      const loaded = log.isRecent(this.#offset) ? null : await this.#readAhead();
      // No await from here to `#changed`, so that no notification is missed.
      this.#signal?.throwIfAborted();
      if (this.#isReturned || (this.#endsOnClose && log.state === "closed")) return;
      this.#takeTruncations();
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
        this.#signal?.throwIfAborted();
        // The rest of the buffer may have been replaced while the caller handled the previous entry.
        if (this.#takeTruncations()) break;
        if (following !== null && entry.offset < log.logStartOffset) throw new OffsetOutOfRangeError(entry.offset, log);
        this.#offset = entry.offset + 1;
        yield entry;
      }
    }
  }

  /** Returns whether the log was truncated since the last call. Throws if that was before the next entry. */
  #takeTruncations(): boolean {
    let lowest = Number.POSITIVE_INFINITY;
    for (let truncation = this.#history.next; truncation !== null; truncation = truncation.next) {
      lowest = Math.min(lowest, truncation.offset);
      this.#history = truncation;
    }
    if (lowest < this.#offset) throw new LogTruncatedError(lowest, this.#offset);
    return lowest !== Number.POSITIVE_INFINITY;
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

function signalOf(options: FollowOptions): AbortSignal | undefined {
  requireOptions("the options of follow", options, ["signal"]);
  if ("aborted" in options) throw wrongType("the options of follow", "{ signal }", options);
  const { signal } = options;
  if (signal === undefined || signal === null) return undefined;
  if (typeof signal.throwIfAborted !== "function") throw wrongType("signal", "an AbortSignal", signal);
  return signal;
}
