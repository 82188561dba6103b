import { entryBatch, type LogEntry } from "../entries.ts";
import { isBytes, wrongType } from "../input/values.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { Done } from "../log/types.ts";
import { CallQueue } from "./call-queue.ts";
import { EntryReader, type EntrySource, type FollowOptions } from "./entry-reader.ts";

const ENCODER = new TextEncoder();

/**
 * A durable log of byte entries in its own directory. Created by `openLog`. Appends, deletions and truncations take
 * effect in the order of the calls, whether or not you await them. An invalid argument is rejected with a `TypeError`
 * or a `RangeError`, and changes nothing. All other errors are `WalError`s.
 */
export class EntryLog {
  readonly #source: EntrySource;
  readonly #log: PartitionLog;
  readonly #calls: CallQueue;
  #closing: Promise<void> | null = null;

  constructor(source: EntrySource) {
    this.#source = source;
    this.#log = source.log;
    this.#calls = new CallQueue(source.wal);
  }

  /** The offset of the first entry. */
  get startOffset(): number {
    return this.#log.logStartOffset;
  }

  /** The offset after the last durable entry, but at least `startOffset`. */
  get endOffset(): number {
    // `deleteBefore` can delete entries that are not durable yet.
    return Math.max(this.#log.durableEndOffset, this.startOffset);
  }

  /**
   * Appends an entry and resolves to its offset once it is durable. Concurrent appends are committed together, in call
   * order, so there is no need to await each one. The log stores a prefix of them: an append waits in memory while the
   * journal is overloaded, and if one is rejected with a `WalError`, so are the later ones that were already called.
   *
   * An array is appended atomically: after a crash, the log has all of its entries or none. They get consecutive
   * offsets and the same timestamp, become visible together, and the result is the first offset. An empty array appends
   * nothing, and resolves to the offset that its first entry would have had.
   *
   * @param entries A string is stored as UTF-8. Bytes are copied. To store another typed array, pass `new
   * Uint8Array(array.buffer, array.byteOffset, array.byteLength)`.
   * @throws WalError `appendTooLarge` unless the entries fit in one journal file (64 MiB by default), with 28 bytes of
   * overhead each. After `diskFull`, try again later.
   */
  append(entries: Uint8Array | string | readonly (Uint8Array | string)[]): Promise<number>;
  append(entries: unknown, extra?: unknown, collection?: unknown): Promise<number> {
    return new Promise((resolve, reject) => {
      if (!isHarmless(entries, extra, collection)) {
        throw new TypeError(
          "append takes one argument and returns a promise: pass several entries as an array, and text in an " +
            "encoding other than UTF-8 as a Buffer",
        );
      }
      let payloads = Array.isArray(entries)
        ? Array.from(entries, (entry, at) => payloadOf(entry, at))
        : [payloadOf(entries, null)];
      const timestampMs = Date.now();
      const start = (): void => {
        const first = this.#log.logEndOffset;
        const batches = payloads.map((bytes, at) => entryBatch({ offset: first + at, bytes, timestampMs }));
        const done: Done = (error) => {
          this.#source.changes.notify();
          if (error === null) resolve(first);
          else reject(error);
        };
        // One call is one frame of the journal, which recovery replays entirely or not at all.
        if (batches.length > 0) this.#log.appendAsLeader(batches, done);
        // This changes nothing, but fails as an append would, and completes after the earlier appends.
        else this.#log.truncateTo(first, done);
        // `done` would keep them in memory until the append is durable.
        payloads = [];
      };
      const isStarted = this.#calls.submit({ isAppend: true, start, reject });
      // The caller may reuse its buffers as soon as this returns.
      if (!isStarted) payloads = payloads.map((bytes) => new Uint8Array(bytes));
    });
  }

  /**
   * Iterates over the durable entries, starting at `fromOffset`.
   *
   * @throws LogTruncatedError if {@link truncateFrom} removes entries before the iterator's position.
   */
  read(fromOffset: number = this.startOffset): AsyncGenerator<LogEntry, void, undefined> {
    return new EntryReader(this.#source, fromOffset).read();
  }

  /**
   * Like {@link read}, but waits for more entries at the end of the log. Ends without an error when the log is closed,
   * possibly before its last entry. Appends do not wait for an iterator. One that is catching up gives the event loop a
   * turn between entries every 2 ms.
   *
   * @param fromOffset Pass `endOffset` to skip the existing entries.
   * @throws LogTruncatedError if {@link truncateFrom} removes entries before the iterator's position, unless
   * `options.onTruncate` is set.
   * @throws OffsetOutOfRangeError if {@link deleteBefore} deletes the iterator's next entry.
   * @throws WalError `journalFailed` if the journal fails, after the durable entries.
   */
  follow(
    fromOffset: number = this.startOffset,
    options: FollowOptions = {},
  ): AsyncGenerator<LogEntry, void, undefined> {
    return new EntryReader(this.#source, fromOffset).follow(options);
  }

  /** Deletes the entries before `offset`. A segment file is removed once all its entries are deleted. */
  deleteBefore(offset: number): Promise<void> {
    return this.#inOrder((done) => this.#log.deleteBefore(offset, done));
  }

  /**
   * Removes the entries from `offset` on, and resolves once that is durable. After a crash before then, the log has all
   * of those entries or none. It also removes the entries of pending appends, whose promises still resolve. The next
   * append gets `offset`, which may be in the middle of an atomic append. Does nothing if the log ends at or before
   * `offset`.
   *
   * @throws WalError `offsetOutOfRange` if `offset` is below `startOffset`.
   */
  truncateFrom(offset: number): Promise<void> {
    return this.#inOrder((done) => {
      const { logEndOffset } = this.#log;
      this.#log.truncateTo(offset, done);
      if (this.#log.logEndOffset < logEndOffset) this.#source.changes.truncated(this.#log.logEndOffset);
    });
  }

  /** Makes all appends durable and releases the directory lock. Later appends and reads are rejected. */
  close(): Promise<void> {
    this.#closing ??= this.#inOrder((done) => {
      this.#source.wal.close(done);
      this.#source.changes.notify();
    });
    return this.#closing;
  }

  /** Runs an operation after the appends that are waiting. */
  #inOrder(operation: (done: Done) => void): Promise<void> {
    return new Promise((resolve, reject) => {
      const start = (): void => operation((error) => (error === null ? resolve() : reject(error)));
      this.#calls.submit({ isAppend: false, start, reject });
    });
  }
}

/** Whether `append` can ignore its second argument, which it cannot if that is another entry or a callback. */
function isHarmless(entry: unknown, extra: unknown, collection: unknown): boolean {
  if (typeof extra !== "string" && typeof extra !== "function" && !isBytes(extra)) return true;
  // `forEach` passes a value, its key and the collection.
  if (typeof collection === "object" && collection !== null) {
    const keyed = collection as Partial<ReadonlySet<unknown>>;
    if (typeof keyed.has === "function" ? keyed.has(extra) : Object.hasOwn(keyed, String(extra))) return true;
  }
  if (typeof extra !== "string") return false;
  // As in `node:fs`, an encoding does not apply to bytes. Streams pass "buffer" with them.
  return isBytes(entry) ? extra === "buffer" || Buffer.isEncoding(extra) : /^utf-?8$/i.test(extra);
}

/** @param index The entry's position in the caller's array, if it is in one. */
function payloadOf(entry: unknown, index: number | null): Uint8Array {
  if (typeof entry === "string") return ENCODER.encode(entry);
  if (isBytes(entry)) return entry;
  throw wrongType(index === null ? "the entry" : `entry ${index} of the array`, "a string or a Uint8Array", entry);
}
