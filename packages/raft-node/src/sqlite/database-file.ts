import { closeSync, fdatasync, openSync, read, statSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { promisify } from "node:util";
import { Bookkeeping } from "./bookkeeping.ts";
import { createPrivateFile } from "./private-file.ts";
import { QueryConnection } from "./query-connection.ts";
import { Writer } from "./writer.ts";

const CHUNK_BYTES = 1024 * 1024;
/** SQLite's default for the size of the write-ahead log that starts a checkpoint. */
const CHECKPOINT_PAGES = 1000;
/** A larger write-ahead log is truncated after its checkpoint. */
const LOG_BYTES_KEPT = 16 * 1024 * 1024;
/** How long the event loop may wait for a lock of another process. */
const BUSY_TIMEOUT_MS = 250;
/** Below the longest string of V8, so that every value that a command stores can be read. */
const VALUE_BYTES_MAX = 256 * 1024 * 1024;

/** The connections to one database file. A restore closes them, and replaces the file. */
export class DatabaseFile {
  readonly #path: string;
  readonly #db: DatabaseSync;
  /**
   * Reads the pages for snapshots. Closing any descriptor of a file releases all of the process's POSIX locks on it,
   * including SQLite's, so this one stays open as long as the connections do.
   */
  readonly #descriptor: number;
  #writer: Writer | undefined;
  #queries: QueryConnection | undefined;
  #capture: DatabaseSync | undefined;

  constructor(path: string) {
    this.#path = path;
    createPrivateFile(path);
    this.#db = new DatabaseSync(path, { timeout: BUSY_TIMEOUT_MS, limits: { length: VALUE_BYTES_MAX, attach: 0 } });
    try {
      // A power failure may then lose the last transactions, which the node applies again, but corrupts nothing.
      this.#db.exec("PRAGMA synchronous = NORMAL; PRAGMA checkpoint_fullfsync = ON");
      if (this.#db.prepare("PRAGMA journal_mode = WAL").get()!.journal_mode !== "wal") {
        throw new Error("its file system does not support SQLite's WAL mode");
      }
      this.#db.exec(`PRAGMA journal_size_limit = ${LOG_BYTES_KEPT}; PRAGMA cache_size = -16384`);
      if (Bookkeeping.existsIn(this.#db)) this.#writer = this.writer();
      this.#descriptor = openSync(path, "r");
    } catch (error) {
      this.#db.close();
      throw error;
    }
  }

  /** Undefined until a node manages the database. */
  get bookkeeping(): Bookkeeping | undefined {
    return this.#writer?.bookkeeping;
  }

  /** Whether the database has tables, and no node has ever managed it. */
  get hasUnmanagedData(): boolean {
    return this.#writer === undefined && this.#db.prepare("SELECT 1 FROM sqlite_schema").get() !== undefined;
  }

  /** Returns the writer. The database is managed from then on. */
  writer(): Writer {
    this.#writer ??= new Writer(this.#db, () => this.#closeQueries());
    return this.#writer;
  }

  queries(): QueryConnection {
    this.#queries ??= new QueryConnection(this.#openReader());
    return this.#queries;
  }

  requireNoOutsideWrite(): void {
    this.#writer?.requireNoOutsideWrite();
  }

  /** Captures the state, and returns the records that `recordsOf` reads from a connection that keeps seeing it. */
  capture<Item>(recordsOf: (db: DatabaseSync) => Iterable<Item> | AsyncIterable<Item>): AsyncGenerator<Item> {
    // If the records of an earlier capture were never read, it would make the write-ahead log grow without limit.
    this.#release();
    this.requireNoOutsideWrite();
    const capture = this.#openReader();
    this.#capture = capture;
    // The first read determines what the transaction sees.
    capture.exec("BEGIN; SELECT 1 FROM sqlite_schema LIMIT 1");
    // A checkpoint cannot pass the reader. SQLite would still try after each commit, and sort the whole log for that.
    this.#db.exec("PRAGMA wal_autocheckpoint = 0");
    return this.#readAndRelease(capture, recordsOf);
  }

  /**
   * Captures the state, and returns the content of its file. After a complete checkpoint, the main file has the whole
   * state. A reader that begins then keeps SQLite from changing that file, so new commands stay in the write-ahead log.
   */
  capturePages(): AsyncGenerator<Buffer> {
    this.#release();
    if (this.#db.prepare("PRAGMA wal_checkpoint(FULL)").get()!.busy !== 0) {
      throw new Error(`another connection keeps a transaction open on ${this.#path}; close it`);
    }
    return this.capture((capture) => this.#readPages(capture));
  }

  close(): void {
    this.#release();
    this.#closeQueries();
    this.#db.close();
    closeSync(this.#descriptor);
  }

  async *#readAndRelease<Item>(
    capture: DatabaseSync,
    recordsOf: (db: DatabaseSync) => Iterable<Item> | AsyncIterable<Item>,
  ): AsyncGenerator<Item> {
    try {
      yield* recordsOf(capture);
      if (capture.isOpen) await this.#syncLog();
    } finally {
      if (capture.isOpen) this.#release();
    }
  }

  async *#readPages(capture: DatabaseSync): AsyncGenerator<Buffer> {
    const requireCapture = (): void => {
      if (!capture.isOpen) throw new Error(`${this.#path} was closed or captured again during a snapshot`);
    };
    const sql = "SELECT page_count * page_size AS size FROM pragma_page_count, pragma_page_size";
    const sizeBytes = capture.prepare(sql).get()!.size as number;
    for (let offset = 0; offset < sizeBytes;) {
      requireCapture();
      const chunk = Buffer.allocUnsafeSlow(Math.min(CHUNK_BYTES, sizeBytes - offset));
      const { bytesRead } = await promisify(read)(this.#descriptor, chunk, 0, chunk.length, offset);
      requireCapture();
      if (bytesRead === 0) throw new Error(`${this.#path} ends after ${offset} of ${sizeBytes} bytes`);
      offset += bytesRead;
      yield chunk.subarray(0, bytesRead);
    }
  }

  /** Syncs a log that has grown during a capture. The next checkpoint would otherwise do that on the event loop. */
  async #syncLog(): Promise<void> {
    const path = `${this.#path}-wal`;
    if (statSync(path).size <= LOG_BYTES_KEPT) return;
    const descriptor = openSync(path, "r+");
    await promisify(fdatasync)(descriptor).finally(() => closeSync(descriptor));
  }

  #release(): void {
    if (this.#capture === undefined) return;
    this.#capture.close();
    this.#capture = undefined;
    this.#db.exec(`PRAGMA wal_autocheckpoint = ${CHECKPOINT_PAGES}`);
  }

  #openReader(): DatabaseSync {
    return new DatabaseSync(this.#path, { readOnly: true, timeout: BUSY_TIMEOUT_MS, limits: { attach: 0 } });
  }

  #closeQueries(): void {
    this.#queries?.close();
    this.#queries = undefined;
  }
}
