import type { BufferOwner, Buffers, Defer, Disk, TimerHandle, Timers } from "../ports.ts";

/** The budget is divided into this many pages. */
const PAGES_MAX = 1024;
/** Limits the size of one flush, and leaves pages for the other files. */
const FILE_PAGES_MAX = 128;
/** Pages kept for reuse while idle. Allocating them again for each burst would grow memory until the next full GC. */
const IDLE_PAGES_MAX = 128;
/** A file is flushed once it has this many pages. */
const FLUSH_PAGES = 16;
/** Interval at which all buffered data is flushed, so that tools that read segment files are not far behind. */
const FLUSH_INTERVAL_MS = 1000;
/** All buffered data is also flushed once this long has passed without an append. */
const QUIET_MS = 20;
/** Flushes in flight. The thread pool is small, and the journal must always find a free thread. */
const FLUSHES_MAX = 1;
/** Data is buffered only while the disk has this many times the budget free. */
const FREE_BUDGETS_MIN = 8;

/** A file with buffered data. */
export interface FlushTarget {
  /** Starts writing its buffered data, unless a flush is already in flight. */
  startFlush(isWholePages: boolean): void;
}

export interface WriteBehindInit {
  readonly disk: Disk;
  readonly directory: string;
  readonly timers: Timers;
  readonly defer: Defer;
  /** Total size of the buffers. */
  readonly bytesMax: number;
  /** Appends of at least this size are not copied. They are synced in place at once, so a copy would be wasted. */
  readonly inPlaceBytesMin: number;
  /** Large appends that lie in its buffers are borrowed. Default: they are written synchronously. */
  readonly buffers?: Buffers | undefined;
}

/**
 * The memory budget and the flush schedule that all buffered segment files of a node share. See `BufferedFile`.
 *
 * When the budget is exhausted or the disk is nearly full, files get no memory and write synchronously. That provides
 * backpressure, and a full disk is reported by the append that it affects.
 */
export class WriteBehind {
  readonly pageBytes: number;
  readonly flushBytes: number;
  readonly inPlaceBytesMin: number;
  readonly defer: Defer;
  readonly #init: WriteBehindInit;
  readonly #buffering = new Set<FlushTarget>();
  /** Files to flush, and whether their last, partial page stays in memory. */
  readonly #due = new Map<FlushTarget, boolean>();
  readonly #runDue = (): void => {
    this.#isScheduled = false;
    this.#startFlushes();
  };
  readonly #checkQuiet = (): void => {
    this.#quietTimer = this.#isQuiet ? null : this.#init.timers.set(QUIET_MS, this.#checkQuiet);
    if (this.#isQuiet) this.#flushAll();
    this.#isQuiet = true;
  };
  #freePages: Uint8Array[] = [];
  #pagesInUse = 0;
  /** Number of borrowed parts of each buffer. The whole buffer is charged, because none of it can be reused. */
  readonly #borrowed = new Map<ArrayBufferLike, number>();
  #borrowedBytes = 0;
  /** Pages that may be taken before the free disk space is checked again. */
  #pagesUntilCheck = 0;
  #hasSpace = true;
  #flushes = 0;
  #isScheduled = false;
  #timer: TimerHandle | null = null;
  #quietTimer: TimerHandle | null = null;
  #isQuiet = true;
  #onClosed: (() => void) | null = null;

  constructor(init: WriteBehindInit) {
    this.#init = init;
    this.defer = init.defer;
    this.inPlaceBytesMin = init.inPlaceBytesMin;
    this.pageBytes = Math.ceil(init.bytesMax / PAGES_MAX);
    this.flushBytes = this.pageBytes * FLUSH_PAGES;
  }

  get isClosed(): boolean {
    return this.#onClosed !== null;
  }

  /**
   * Returns null if the file must write synchronously.
   *
   * @param heldCount Number of pieces that the file already has.
   */
  takePages(count: number, heldCount: number): Uint8Array[] | null {
    if (heldCount + count > FILE_PAGES_MAX || !this.#admits(count)) return null;
    this.#pagesInUse += count;
    return Array.from({ length: count }, () => this.#freePages.pop() ?? new Uint8Array(this.pageBytes));
  }

  returnPage(page: Uint8Array): void {
    this.#freePages.push(page);
    this.#pagesInUse--;
  }

  /** Whether all these parts may be passed to {@link borrow}. If not, the file must write synchronously. */
  mayBorrow(parts: readonly Uint8Array[]): boolean {
    if (!parts.every((bytes) => this.#init.buffers?.isReused(bytes))) return false;
    let sizeBytes = 0;
    for (const buffer of new Set(parts.map(({ buffer }) => buffer))) {
      if (!this.#borrowed.has(buffer)) sizeBytes += buffer.byteLength;
    }
    return this.#admits(Math.ceil(sizeBytes / this.pageBytes));
  }

  borrow(bytes: Uint8Array): BufferOwner {
    const count = this.#borrowed.get(bytes.buffer) ?? 0;
    if (count === 0) this.#borrowedBytes += bytes.buffer.byteLength;
    this.#borrowed.set(bytes.buffer, count + 1);
    const borrower = this.#init.buffers!.owner();
    borrower.borrow(bytes);
    return borrower;
  }

  giveBack({ buffer }: Uint8Array, borrower: BufferOwner): void {
    const count = this.#borrowed.get(buffer)! - 1;
    if (count > 0) this.#borrowed.set(buffer, count);
    else {
      this.#borrowed.delete(buffer);
      this.#borrowedBytes -= buffer.byteLength;
    }
    borrower.release();
  }

  /** Called for every buffered append. */
  appended(file: FlushTarget): void {
    this.#buffering.add(file);
    this.#isQuiet = false;
    this.#quietTimer ??= this.#init.timers.set(QUIET_MS, this.#checkQuiet);
  }

  /** Called when a file has no buffered bytes left. */
  emptied(file: FlushTarget): void {
    this.#buffering.delete(file);
    this.#due.delete(file);
  }

  /** Queues a flush, which never starts synchronously. */
  flushSoon(file: FlushTarget, isWholePages: boolean): void {
    if (this.#due.get(file) !== false) this.#due.set(file, isWholePages);
    if (this.#isScheduled || this.#flushes >= FLUSHES_MAX) return;
    this.#isScheduled = true;
    this.defer(this.#runDue);
  }

  flushStarted(): void {
    this.#flushes++;
  }

  /** After a failure, nothing more is buffered until the next interval. */
  flushEnded(hasFailed: boolean): void {
    this.#flushes--;
    if (hasFailed) this.#hasSpace = false;
    if (this.#onClosed === null) this.#startFlushes();
    else if (this.#flushes === 0) this.#onClosed();
  }

  /** Starts no more flushes. Calls `done`, possibly synchronously, once none is in flight. */
  close(done: () => void): void {
    this.#onClosed = done;
    this.#timer?.cancel();
    this.#quietTimer?.cancel();
    if (this.#flushes === 0) done();
  }

  #admits(pageCount: number): boolean {
    if (this.#pagesInUse + this.#borrowedBytes / this.pageBytes + pageCount > PAGES_MAX) return false;
    this.#timer ??= this.#init.timers.set(FLUSH_INTERVAL_MS, () => this.#endInterval());
    return this.#checkSpace(pageCount);
  }

  #checkSpace(count: number): boolean {
    this.#pagesUntilCheck -= count;
    if (!this.#hasSpace || this.#pagesUntilCheck > 0) return this.#hasSpace;
    const { disk, directory, bytesMax } = this.#init;
    const usableBytes = disk.volume?.(directory).usableBytes ?? Number.POSITIVE_INFINITY;
    this.#pagesUntilCheck = PAGES_MAX;
    this.#hasSpace = usableBytes >= bytesMax * FREE_BUDGETS_MIN;
    return this.#hasSpace;
  }

  #startFlushes(): void {
    for (const [file, isWholePages] of this.#due) {
      if (this.isClosed || this.#flushes >= FLUSHES_MAX) return;
      this.#due.delete(file);
      file.startFlush(isWholePages);
    }
  }

  #endInterval(): void {
    this.#timer = null;
    this.#hasSpace = true;
    this.#pagesUntilCheck = 0;
    if (this.#buffering.size === 0) {
      this.#freePages.splice(IDLE_PAGES_MAX);
      return;
    }
    this.#timer = this.#init.timers.set(FLUSH_INTERVAL_MS, () => this.#endInterval());
    this.#flushAll();
  }

  #flushAll(): void {
    for (const file of this.#buffering) this.#due.set(file, false);
    this.#startFlushes();
  }
}
