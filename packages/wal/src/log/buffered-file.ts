import { assert, isShortage, NotWrittenError } from "../errors.ts";
import type { DescriptorLoan, DiskFile } from "../ports.ts";
import { FilePieces } from "./file-pieces.ts";
import type { Done } from "./types.ts";
import type { FlushTarget, WriteBehind } from "./write-behind.ts";

/**
 * Parts of this average size (a leader's batches, or a follower's runs of batches) are not copied, and their flush starts
 * at once. A few together are enough to be synced in place, and that sync has to wait for the flush.
 */
const BORROWED_BYTES_MIN = 48 * 1024;

/**
 * A segment file whose appends collect in memory and are written in large chunks on another thread. Reads see the
 * buffered bytes, and a sync flushes them first. To recovery, bytes that were still buffered at a crash are the same as
 * bytes that a power failure took from the page cache: the journal has them (ADR 37).
 *
 * Invariants:
 * - The buffered bytes are one range, `[start, end)`, of the file.
 * - At most one flush is in flight. It covers `[start, flushEnd)`, and nothing changes that range until it ends.
 * - A flush never starts during an append, which can therefore be undone with `discardFrom`.
 * - Bytes leave the buffer only when they are written or discarded. After a failed flush, the next write or sync
 *   retries it and reports the error.
 */
export class BufferedFile implements DiskFile, FlushTarget {
  readonly #file: DiskFile;
  readonly #shared: WriteBehind;
  readonly #pieces: FilePieces;
  /** Null unless a flush is in flight. */
  #flushEnd: number | null = null;
  #hasFailed = false;
  #isClosed = false;
  /** Syncs that wait for the flush in flight. */
  #waiters: Done[] = [];

  /** @param file Must implement `writeLater` and `readLater`. */
  constructor(file: DiskFile, shared: WriteBehind) {
    this.#file = file;
    this.#shared = shared;
    this.#pieces = new FilePieces(shared);
  }

  /** Whether a flush is in flight. Its range must not be truncated until it ends. */
  get isFlushing(): boolean {
    return this.#flushEnd !== null;
  }

  /** The file itself, for writes below the buffered bytes. */
  get file(): DiskFile {
    return this.#file;
  }

  /** Whether bytes below `end` are buffered. */
  holds(end: number): boolean {
    return !this.#pieces.isEmpty && this.#pieces.start < end;
  }

  /** Like {@link write}, but buffers the bytes if they follow the buffered ones and the budget allows it. */
  append(buffers: readonly Uint8Array[], position: number): void {
    let sizeBytes = 0;
    for (const bytes of buffers) sizeBytes += bytes.length;
    const shared = this.#shared;
    const pieces = this.#pieces;
    const isLarge = sizeBytes >= Math.min(shared.inPlaceBytesMin, buffers.length * BORROWED_BYTES_MIN);
    const mayBuffer = !this.#hasFailed && !shared.isClosed && sizeBytes > 0 && pieces.continuesAt(position);
    const isBuffered = mayBuffer && (isLarge ? pieces.borrow(buffers) : pieces.copy(buffers, sizeBytes));
    if (!isBuffered) return this.write(buffers, position);
    shared.appended(this);
    if (isLarge) {
      SIMULATION: globalThis.chronikSometimes?.("a large append is written from its own buffer");
      shared.flushSoon(this, false);
    } else if (pieces.end - (this.#flushEnd ?? pieces.start) >= shared.flushBytes) shared.flushSoon(this, true);
  }

  /** Writes synchronously. Until the buffered bytes are flushed, the file may have a hole before these. */
  write(buffers: readonly Uint8Array[], position: number): void {
    assert(
      this.#pieces.isEmpty || position >= this.#pieces.end,
      "buffered bytes are discarded before they are overwritten",
    );
    if (this.#hasFailed) this.flushNow();
    this.#file.write(buffers, position);
    // Later appends can be buffered again once the buffer is empty.
    if (!this.#pieces.isEmpty) this.#shared.flushSoon(this, false);
  }

  read(target: Uint8Array, position: number): number {
    const end = position + target.length;
    if (this.#pieces.isEmpty || end <= this.#pieces.start || position >= this.#pieces.end)
      return this.#file.read(target, position);
    let count = Math.max(0, this.#pieces.start - position);
    const headBytes = count === 0 ? 0 : this.#file.read(target.subarray(0, count), position);
    if (headBytes < count) return headBytes;
    for (const bytes of this.#pieces.slices(position + count, Math.min(end, this.#pieces.end))) {
      target.set(bytes, count);
      count += bytes.length;
    }
    return end <= this.#pieces.end ? count : count + this.#file.read(target.subarray(count), this.#pieces.end);
  }

  lend(position: number, sizeBytes: number): DescriptorLoan | null {
    return this.#isOnDisk(position, sizeBytes) ? (this.#file.lend?.(position, sizeBytes) ?? null) : null;
  }

  #isOnDisk(position: number, sizeBytes: number): boolean {
    return this.#pieces.isEmpty || position + sizeBytes <= this.#pieces.start || position >= this.#pieces.end;
  }

  readLater(target: Uint8Array, position: number, done: (error: Error | null, sizeBytes: number) => void): void {
    if (this.#isOnDisk(position, target.length)) return this.#file.readLater!(target, position, done);
    const headBytes = Math.max(0, this.#pieces.start - position);
    let tailBytes = 0;
    let tailError: Error | null = null;
    try {
      tailBytes = this.read(target.subarray(headBytes), position + headBytes);
    } catch (error) {
      tailError = error as Error;
    }
    this.#file.readLater!(target.subarray(0, headBytes), position, (error, count) => {
      done(error ?? tailError, count < headBytes ? count : count + tailBytes);
    });
  }

  /** Fails with a `NotWrittenError` if the buffered bytes do not fit on the disk. Such a sync may be repeated. */
  datasync(done: Done): void {
    const end = this.#pieces.end;
    const step: Done = (error) => {
      if (error !== null) return done(isShortage(error) ? new NotWrittenError(error.message) : error);
      if (this.#pieces.isEmpty || this.#pieces.start >= end) return this.#file.datasync(done);
      if (this.#shared.isClosed) return done(new NotWrittenError("the write-ahead log is closed"));
      this.#waiters.push(step);
      this.startFlush(false);
    };
    if (this.#pieces.isEmpty) step(null);
    else this.#shared.defer(() => step(null));
  }

  datasyncNow(): void {
    this.flushNow();
    this.#file.datasyncNow();
  }

  /** Writes all buffered bytes synchronously. Those of a flush in flight are written twice. */
  flushNow(): void {
    if (!this.#pieces.isEmpty)
      this.#file.write(this.#pieces.slices(this.#pieces.start, this.#pieces.end), this.#pieces.start);
    this.#hasFailed = false;
    this.discardFrom(this.#flushEnd ?? this.#pieces.start);
  }

  truncate(sizeBytes: number): void {
    if (this.#file.size() > sizeBytes) this.#file.truncate(sizeBytes);
    this.discardFrom(sizeBytes);
  }

  /** Forgets the buffered bytes from `position` on. */
  discardFrom(position: number): void {
    assert(position >= (this.#flushEnd ?? 0), "the range of a flush in flight does not change");
    if (position < this.#pieces.end) this.#keep(this.#pieces.start, Math.max(this.#pieces.start, position));
  }

  size(): number {
    return Math.max(this.#file.size(), this.#pieces.isEmpty ? 0 : this.#pieces.end);
  }

  /** Discards the buffered bytes. */
  close(): void {
    this.#isClosed = true;
    this.discardFrom(this.#flushEnd ?? 0);
    this.#file.close();
  }

  startFlush(isWholePages: boolean): void {
    const end = isWholePages ? this.#pieces.end - (this.#pieces.end % this.#shared.pageBytes) : this.#pieces.end;
    if (this.#flushEnd !== null || end <= this.#pieces.start) return;
    SIMULATION: globalThis.chronikSometimes?.("buffered segment data is flushed");
    this.#flushEnd = end;
    this.#shared.flushStarted();
    this.#file.writeLater!(this.#pieces.slices(this.#pieces.start, end), this.#pieces.start, (error) =>
      this.#flushed(end, error),
    );
  }

  #flushed(end: number, error: Error | null): void {
    this.#flushEnd = null;
    this.#hasFailed = error !== null;
    if (error === null || this.#isClosed) this.#keep(end, this.#pieces.end);
    const waiters = this.#waiters;
    this.#waiters = [];
    for (const waiter of waiters) waiter(error);
    if (error === null && this.#pieces.end - this.#pieces.start >= this.#shared.flushBytes)
      this.#shared.flushSoon(this, true);
    this.#shared.flushEnded(error !== null);
  }

  #keep(start: number, end: number): void {
    this.#pieces.keep(start, end);
    if (start === end) this.#shared.emptied(this);
  }
}
