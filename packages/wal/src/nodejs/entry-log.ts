import { entriesIn, entryBatch, type LogEntry } from "../entries.ts";
import type { PartitionLog } from "../log/partition-log.ts";
import type { LoadedPart, ReadRange } from "../log/types.ts";
import type { Wal } from "../wal.ts";
import type { SocketLock } from "./socket-lock.ts";

/** Maximum size of one disk read. */
const READ_BYTES = 256 * 1024;

/** A durable log of byte entries in its own directory. Created by `openLog`. Errors are `WalError`s. */
export class EntryLog {
  readonly #wal: Wal;
  readonly #log: PartitionLog;
  readonly #lock: SocketLock | null;
  #closing: Promise<void> | null = null;

  constructor(wal: Wal, log: PartitionLog, lock: SocketLock | null) {
    this.#wal = wal;
    this.#log = log;
    this.#lock = lock;
  }

  /** The offset of the first entry. */
  get startOffset(): number {
    return this.#log.logStartOffset;
  }

  /** The offset after the last durable entry. */
  get endOffset(): number {
    return this.#log.durableEndOffset;
  }

  /**
   * Appends an entry and resolves to its offset once it is durable. Concurrent appends are committed together, in call
   * order, so there is no need to await each one.
   *
   * @param entry A string is stored as UTF-8. Bytes are copied.
   */
  append(entry: Uint8Array | string): Promise<number> {
    return new Promise((resolve, reject) => {
      const bytes = typeof entry === "string" ? new TextEncoder().encode(entry) : entry;
      const offset = this.#log.logEndOffset;
      const batch = entryBatch({ offset, bytes, timestampMs: Date.now() });
      this.#log.appendAsLeader([batch], (error) => (error === null ? resolve(offset) : reject(error)));
    });
  }

  /** Iterates over the durable entries, starting at `fromOffset`. */
  async *read(fromOffset: number = this.startOffset): AsyncGenerator<LogEntry, void, undefined> {
    for (let offset = fromOffset, isOver = false; !isOver; ) {
      const range = { offset, bytesMax: READ_BYTES, endOffset: this.endOffset };
      const loaded = this.#log.isRecent(offset) ? null : await this.#readAhead(range);
      isOver = true;
      for (const entry of entriesIn(this.#log.read(loaded === null ? range : { ...range, loaded }))) {
        yield entry;
        offset = entry.offset + 1;
        isOver = false;
      }
    }
  }

  /** Deletes the entries before `offset`. A segment file is removed once all its entries are deleted. */
  deleteBefore(offset: number): Promise<void> {
    return settled((done) => this.#log.deleteBefore(offset, done));
  }

  /** Makes all appends durable and releases the directory lock. Later appends and reads are rejected. */
  close(): Promise<void> {
    this.#closing ??= settled((done) => this.#wal.close(done)).finally(() => this.#lock?.release());
    return this.#closing;
  }

  #readAhead(range: ReadRange): Promise<LoadedPart | null> {
    return new Promise((resolve) => this.#log.readAhead(range, resolve));
  }
}

function settled(start: (done: (error: Error | null) => void) => void): Promise<void> {
  return new Promise((resolve, reject) => start((error) => (error === null ? resolve() : reject(error))));
}
