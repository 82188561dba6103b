import { assert, FileBusyError, NotWrittenError, TooManyFilesError } from "../errors.ts";
import type { Defer, Disk, DiskFile } from "../ports.ts";
import { BufferedFile } from "./buffered-file.ts";
import type { Done } from "./types.ts";
import type { WriteBehind } from "./write-behind.ts";
import { Writeback } from "./writeback.ts";

/** Fraction of the open file limit that may be dirty. The rest is reserved for reads. */
const DIRTY_SHARE_MAX = 3 / 4;
/** Above this fraction, dirty files are synced so that they can be closed. */
const DIRTY_SHARE_SYNCED = 1 / 2;
/** Number of oldest dirty files queued for a sync at that point. */
const FILES_SYNCED_UNDER_PRESSURE = 2;

/**
 * An LRU cache of open file descriptors.
 *
 * A dirty file is pinned, because closing it could lose a kernel write-back error before our sync sees it. Dirty files
 * therefore have their own limit: writers call {@link admit} first and must wait for some syncs if too many are dirty.
 * `filesOpenMax` is exceeded only by the files that a single append or truncation needs.
 */
export class FilePool {
  /** If true, files are synced synchronously instead of rejecting a write. Used during startup. */
  syncsNow: boolean;
  /** Null if appends are written synchronously, as during startup. */
  writeBehind: WriteBehind | null = null;
  readonly #disk: Disk;
  readonly #filesOpenMax: number;
  readonly #dirtyMax: number;
  readonly #writeback: Writeback;
  /** Open and closable, least recently used first. */
  readonly #idle = new Set<PooledFile>();
  /** Open and pinned, oldest first. */
  readonly #dirty = new Set<PooledFile>();

  /** @param writebackBytes See {@link Writeback}. */
  constructor(disk: Disk, filesOpenMax: number, writebackBytes: number, { syncsNow } = { syncsNow: false }) {
    this.syncsNow = syncsNow;
    this.#disk = disk;
    this.#filesOpenMax = filesOpenMax;
    this.#dirtyMax = Math.max(1, Math.floor(filesOpenMax * DIRTY_SHARE_MAX));
    this.#writeback = new Writeback(writebackBytes);
  }

  get filesOpen(): number {
    return this.#idle.size + this.#dirty.size;
  }

  file(path: string, mode: "open" | "read"): PooledFile {
    return new PooledFile(this, path, mode);
  }

  /** Creates and opens a file, which must not exist. */
  create(path: string): PooledFile {
    const file = new PooledFile(this, path, "open");
    file.opened(this.#disk.open(path, "create"));
    this.touch(file);
    return file;
  }

  /** Called after each group commit, with the bytes that the journal has written in total. See {@link Writeback}. */
  pace(journalBytes: number): void {
    this.#writeback.pace(journalBytes, this.#dirty);
  }

  /** Closes all open files, including dirty ones. For abandoning the WAL. */
  closeAll(): void {
    for (const file of [...this.#idle, ...this.#dirty]) file.close();
  }

  /** @internal */
  open(file: PooledFile): DiskFile {
    const handle = this.#disk.open(file.path, file.mode);
    file.opened(handle);
    this.touch(file);
    return handle;
  }

  /** @internal */
  touch(file: PooledFile): void {
    this.#idle.delete(file);
    this.#idle.add(file);
    for (const oldest of this.#idle) {
      if (this.filesOpen <= this.#filesOpenMax || oldest === file) break;
      oldest.close();
    }
  }

  /** @internal */
  wrote(file: PooledFile, unsyncedBytes: number): void {
    this.#writeback.wrote(file, unsyncedBytes);
  }

  /** @internal */
  throttle(file: PooledFile, unsyncedBytes: number, done: Done): boolean {
    if (!file.dirty || !this.#writeback.isStep(unsyncedBytes)) return false;
    this.#writeback.add(file, done);
    return true;
  }

  /**
   * Called before appending to the file (and possibly to later ones) or truncating it.
   *
   * @throws TooManyFilesError if the caller must wait for other files to be synced.
   */
  admit(file: PooledFile): void {
    // An already dirty file may continue, unless its log has filled many files.
    if (file.dirty ? this.#dirty.size <= this.#filesOpenMax : this.#dirty.size < this.#dirtyMax) return;
    if (!this.syncsNow) {
      SIMULATION: globalThis.chronikSometimes?.("a write waits until another file is synced");
      this.#relieve();
      throw new TooManyFilesError(this.#dirty.size);
    }
    for (const dirty of this.#dirty) if (dirty.syncNow()) return;
  }

  /** @internal */
  pin(file: PooledFile): void {
    this.#idle.delete(file);
    this.#dirty.add(file);
    this.#relieve();
  }

  /** @internal Moves a file that is still dirty after a sync to the back of the queue. */
  stillDirty(file: PooledFile): void {
    if (this.#dirty.delete(file)) this.#dirty.add(file);
    this.#relieve();
  }

  /** @internal */
  unpin(file: PooledFile, open: boolean): void {
    this.#dirty.delete(file);
    if (open) this.touch(file);
    this.#relieve();
  }

  /** @internal */
  forget(file: PooledFile): void {
    this.#idle.delete(file);
  }

  /** Starts syncs if many files are dirty. */
  #relieve(): void {
    if (this.syncsNow || this.#dirty.size <= this.#filesOpenMax * DIRTY_SHARE_SYNCED) return;
    let count = 0;
    for (const file of this.#dirty) {
      if (file.syncable) this.#writeback.add(file);
      if (++count === FILES_SYNCED_UNDER_PRESSURE) return;
    }
  }
}

/**
 * A file that the pool opens on demand and closes when idle.
 *
 * A failed sync is permanent: later syncs get the same error, because the kernel would falsely report success.
 */
export class PooledFile {
  readonly path: string;
  readonly mode: "open" | "read";
  readonly #pool: FilePool;
  #handle: DiskFile | null = null;
  /** Wraps the handle from the first buffered append until the file is closed. */
  #buffered: BufferedFile | null = null;
  #pinned = false;
  #syncing = false;
  #syncError: Error | null = null;
  /** Sync requests that arrived during a sync, which may not cover their writes. */
  #waiting: Done[] = [];
  #untilIdle: (() => void)[] = [];
  /** Write counter, to detect writes made during a sync. */
  #writes = 0;
  #unsyncedBytes = 0;

  /** @internal Created by the pool. */
  constructor(pool: FilePool, path: string, mode: "open" | "read") {
    this.#pool = pool;
    this.path = path;
    this.mode = mode;
  }

  get isOpen(): boolean {
    return this.#handle !== null;
  }

  /** Whether the file has unsynced writes. */
  get dirty(): boolean {
    return this.#pinned;
  }

  /** Whether the file is dirty and a sync can be started now. */
  get syncable(): boolean {
    return this.#pinned && !this.#syncing && this.#syncError === null;
  }

  /** The open file. Use it immediately, because a later call to the pool may close it. */
  get handle(): DiskFile {
    if (this.#handle === null) return this.#pool.open(this);
    if (!this.#pinned) this.#pool.touch(this);
    return this.#buffered ?? this.#handle;
  }

  /** @internal */
  opened(handle: DiskFile): void {
    assert(this.#handle === null, "a file is opened once");
    this.#handle = handle;
  }

  /** Appends to the file, possibly through a buffer. See {@link BufferedFile}. */
  write(buffers: readonly Uint8Array[], position: number): void {
    const { handle } = this;
    const { writeBehind } = this.#pool;
    // A sync in flight will close the handle that it started with, so the handle is wrapped only between syncs.
    const mayWrap = this.#buffered === null && !this.#syncing && writeBehind !== null;
    if (mayWrap && handle.writeLater !== undefined && handle.readLater !== undefined) {
      this.#buffered = new BufferedFile(handle, writeBehind);
    }
    if (this.#buffered === null) handle.write(buffers, position);
    else this.#buffered.append(buffers, position);
    this.#wrote(buffers);
    this.#pool.wrote(this, this.#unsyncedBytes);
  }

  /** Like {@link write}, but is synchronous and does not trigger write-back, which would block the writes that follow. */
  writeAhead(buffers: readonly Uint8Array[], position: number): void {
    this.handle.write(buffers, position);
    this.#wrote(buffers);
  }

  /**
   * Synchronously replaces bytes that were appended earlier.
   *
   * @throws FileBusyError or TooManyFilesError if the caller must try again later.
   */
  overwrite(bytes: Uint8Array, position: number): void {
    this.#pool.admit(this);
    if (this.#buffered?.holds(position + bytes.length)) {
      this.requireNoFlush();
      this.flushNow();
    }
    (this.#buffered?.file ?? this.handle).write([bytes], position);
    this.#wrote([bytes]);
  }

  /**
   * Paces a background writer. Returns true if it must wait: `done` is then called, possibly synchronously, once its
   * writes so far are synced.
   */
  throttle(done: Done): boolean {
    return this.#pool.throttle(this, this.#unsyncedBytes, done);
  }

  /** Forgets buffered bytes from `position` on, which this turn has appended. */
  discardFrom(position: number): void {
    this.#buffered?.discardFrom(position);
  }

  /** Writes the buffered bytes synchronously. */
  flushNow(): void {
    this.#buffered?.flushNow();
  }

  /** @throws FileBusyError if the file cannot be truncated now. */
  requireNoFlush(): void {
    if (this.#buffered?.isFlushing) throw new FileBusyError(this.path);
  }

  /** Calls `work` on a later turn, once no sync is running. A write during a sync would block on the device. */
  whenIdle(defer: Defer, work: () => void): void {
    if (this.#syncing) this.#untilIdle.push(work);
    else defer(work);
  }

  truncate(sizeBytes: number): void {
    if (this.#pool.syncsNow) this.#pool.admit(this);
    this.handle.truncate(sizeBytes);
    this.#wrote();
  }

  /** Calls `done` with the disk's error, or with null once earlier writes are durable or the file was closed. */
  datasync(done: Done): void {
    assert(this.#pinned, "only a dirty file is synced");
    if (this.#syncError) return done(this.#syncError);
    this.#waiting.push(done);
    if (!this.#syncing) this.#sync();
  }

  /** Syncs synchronously. Returns false on failure, and later sync requests get the error. */
  syncNow(): boolean {
    if (!this.syncable) return false;
    try {
      this.handle.datasyncNow();
    } catch (error) {
      this.#syncError = error as Error;
      return false;
    }
    this.#pinned = false;
    this.#unsyncedBytes = 0;
    this.#pool.unpin(this, true);
    return true;
  }

  #sync(): void {
    const served = this.#waiting;
    this.#waiting = [];
    const handle = this.handle;
    const opened = this.#handle;
    const writes = this.#writes;
    this.#syncing = true;
    this.#unsyncedBytes = 0;
    handle.datasync((error) => {
      this.#syncing = false;
      for (const work of this.#untilIdle.splice(0)) work();
      const dropped = this.#handle !== opened;
      // Closed during the sync: the descriptor had to stay open until now.
      if (dropped) handle.close();
      else if (error) this.#syncError = error instanceof NotWrittenError ? null : error;
      else if (this.#writes === writes) {
        this.#pinned = false;
        this.#pool.unpin(this, true);
      } else this.#pool.stillDirty(this);
      for (const done of served) done(dropped ? null : error);
      this.#serveWaiting();
    });
  }

  /** Serves the requests that arrived during the last sync. */
  #serveWaiting(): void {
    if (this.#syncing || this.#waiting.length === 0) return;
    if (this.#pinned && !this.#syncError) return this.#sync();
    for (const done of this.#waiting.splice(0)) done(this.#syncError);
  }

  /** Closes the file even if it is dirty. During a sync, the descriptor is closed when the sync ends. */
  close(): void {
    const handle = this.#buffered ?? this.#handle;
    if (handle === null) return;
    this.#handle = null;
    this.#buffered = null;
    if (this.#pinned) this.#pool.unpin(this, false);
    else this.#pool.forget(this);
    this.#pinned = false;
    if (!this.#syncing) handle.close();
  }

  #wrote(buffers: readonly Uint8Array[] = []): void {
    for (const bytes of buffers) this.#unsyncedBytes += bytes.length;
    this.#writes++;
    if (this.#pinned) return;
    this.#pinned = true;
    this.#pool.pin(this);
  }
}
