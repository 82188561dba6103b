import type { Defer, Disk, TimerHandle, Timers } from "../ports.ts";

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
  /** Appends of at least this size are not buffered. They are synced in place at once, so a copy would be wasted. */
  readonly inPlaceBytesMin: number;
}

/**
 * The memory budget and the flush schedule that all buffered segment files of a node share. See `BufferedFile`.
 *
 * When the budget is exhausted or the disk is nearly full, files get no pages and write synchronously. That provides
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

  /** Adds `count` pages to a file's list. Returns false, and adds none, if the file must write synchronously. */
  takePages(file: FlushTarget, pages: Uint8Array[], count: number): boolean {
    if (this.#pagesInUse + count > PAGES_MAX || pages.length + count > FILE_PAGES_MAX) return false;
    this.#timer ??= this.#init.timers.set(FLUSH_INTERVAL_MS, () => this.#endInterval());
    if (!this.#checkSpace(count)) return false;
    for (let taken = 0; taken < count; taken++) pages.push(this.#freePages.pop() ?? new Uint8Array(this.pageBytes));
    this.#pagesInUse += count;
    this.#buffering.add(file);
    return true;
  }

  returnPages(file: FlushTarget, pages: readonly Uint8Array[], isEmpty: boolean): void {
    for (const page of pages) this.#freePages.push(page);
    this.#pagesInUse -= pages.length;
    if (!isEmpty) return;
    this.#buffering.delete(file);
    this.#due.delete(file);
  }

  /** Called for every buffered append. */
  appended(): void {
    this.#isQuiet = false;
    this.#quietTimer ??= this.#init.timers.set(QUIET_MS, this.#checkQuiet);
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
