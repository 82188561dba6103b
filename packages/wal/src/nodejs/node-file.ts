import {
  constants,
  copyFileSync,
  fdatasync,
  fdatasyncSync,
  fstatSync,
  ftruncateSync,
  openSync,
  read,
  readSync,
  rmSync,
  writev,
  writevSync,
} from "node:fs";
import { dirname } from "node:path";
import { performance } from "node:perf_hooks";
import { slice } from "../log/slice.ts";
import type { Done } from "../log/types.ts";
import type { DescriptorLoan, DiskFile } from "../ports.ts";
import { blockFreer } from "./block-freer.ts";
import { closeFile } from "./close-file.ts";
import { openDirect, readDirect, writeDirect } from "./direct-io.ts";
import { fsyncDirectoryNow } from "./directory-sync.ts";
import { files } from "./files.ts";

/**
 * The journal's next write, which producers wait for, queues behind a cold read. A read is therefore split into slices
 * that take about this long: small ones on a slow disk, and large ones on a fast disk or from the page cache.
 */
const READ_SLICE_MS = 2;
const READ_SLICE_BYTES_MIN = 256 * 1024;
const READ_SLICE_BYTES_MAX = 2 * 1024 * 1024;

/** Suffix of a copy until it replaces the original. */
const COPY_SUFFIX = ".tmp";

interface NodeFileOptions {
  readonly requireHeld: () => void;
  /** Called with the duration of each sync. */
  readonly onSynced: (tookMs: number) => void;
  /** Null if the file cannot have other hard links. */
  readonly sharedPath: string | null;
}

/**
 * Invariant: the descriptor is closed only when no thread is using it and is never used afterwards, because the system
 * reuses its number for the next opened file.
 */
export class NodeFile implements DiskFile {
  /** −1 once closed, so that every system call fails. */
  #fd: number;
  readonly #requireHeld: () => void;
  readonly #onSynced: (tookMs: number) => void;
  /** Path of a preexisting file, which may have other hard links. Cleared at the first change. */
  #sharedPath: string | null;
  /** The descriptor for direct writes: undefined until the first one, and null if they are not possible. */
  #directFd: number | null | undefined;
  #readSliceBytes = READ_SLICE_BYTES_MIN;
  /** Calls in flight on other threads. */
  #callsInFlight = 0;
  /** Descriptors to close once no call is in flight. */
  readonly #retiredFds: number[] = [];

  constructor(fd: number, options: NodeFileOptions) {
    this.#fd = fd;
    this.#requireHeld = options.requireHeld;
    this.#onSynced = options.onSynced;
    this.#sharedPath = options.sharedPath;
  }

  read(target: Uint8Array, position: number): number {
    let done = 0;
    while (done < target.length) {
      const count = readSync(this.#fd, target, done, target.length - done, position + done);
      if (count === 0) break;
      done += count;
    }
    return done;
  }

  readLater(target: Uint8Array, position: number, done: (error: Error | null, sizeBytes: number) => void): void {
    const fd = this.#fd;
    this.#callsInFlight++;
    const readFrom = (from: number) => {
      const wanted = Math.min(target.length - from, this.#readSliceBytes);
      const beganMs = performance.now();
      read(fd, target, from, wanted, position + from, (error, count) => {
        const fittingBytes = Math.floor((wanted * READ_SLICE_MS) / (performance.now() - beganMs));
        const grownBytes = Math.min(fittingBytes, 2 * this.#readSliceBytes, READ_SLICE_BYTES_MAX);
        if (wanted >= READ_SLICE_BYTES_MIN) this.#readSliceBytes = Math.max(READ_SLICE_BYTES_MIN, grownBytes);
        const sizeBytes = from + (error === null ? count : 0);
        if (error === null && count > 0 && sizeBytes < target.length) return readFrom(sizeBytes);
        this.#callEnded();
        done(error, sizeBytes);
      });
    };
    readFrom(0);
  }

  readUncached(target: Uint8Array, position: number, done: (error: Error | null, sizeBytes: number) => void): void {
    const directFd = openDirect(this.#fd, "read");
    if (directFd === null) return this.readLater(target, position, done);
    const ended = (outcome: Error | "unsupported" | number): void => {
      closeFile(directFd);
      if (outcome === "unsupported") this.readLater(target, position, done);
      else if (typeof outcome === "number") done(null, outcome);
      else done(outcome, 0);
    };
    if (!readDirect(directFd, { target, position }, ended)) ended("unsupported");
  }

  lend(): DescriptorLoan {
    this.#callsInFlight++;
    return { descriptor: this.#fd, end: () => this.#callEnded() };
  }

  write(buffers: readonly Uint8Array[], position: number): void {
    this.#prepareChange();
    let size = 0;
    for (const buffer of buffers) size += buffer.length;
    let written = writevSync(this.#fd, buffers, position);
    while (written < size) {
      const count = writevSync(this.#fd, slice(buffers, written, size), position + written);
      if (count === 0) throw new Error(`a write stopped after ${written} of ${size} bytes without an error`);
      written += count;
    }
  }

  writeLater(buffers: readonly Uint8Array[], position: number, done: Done): void {
    this.#changeLater(done, (ended) => writeAll(this.#fd, { buffers, position }, ended));
  }

  writeDurably(buffers: readonly Uint8Array[], position: number, done: Done): void {
    const beganMs = performance.now();
    const synced: Done = (error) => {
      this.#onSynced(performance.now() - beganMs);
      done(error ?? this.#whyNotHeld());
    };
    this.#changeLater(synced, (ended) => {
      const fd = this.#fd;
      const writeAndSync = (): void => {
        writeAll(fd, { buffers, position }, (error) => (error === null ? fdatasync(fd, ended) : ended(error)));
      };
      if (this.#directFd === undefined) this.#directFd = openDirect(fd);
      const isDirect =
        this.#directFd !== null &&
        writeDirect(this.#directFd, { buffers, position }, (outcome) => {
          if (outcome !== "unsupported") return ended(outcome);
          this.#closeDirect();
          writeAndSync();
        });
      if (!isDirect) writeAndSync();
    });
  }

  datasync(done: (error: Error | null) => void): void {
    const fd = this.#fd;
    this.#callsInFlight++;
    const beganMs = performance.now();
    fdatasync(fd, (error) => {
      this.#onSynced(performance.now() - beganMs);
      this.#callEnded();
      done(error ?? this.#whyNotHeld());
    });
  }

  datasyncNow(): void {
    fdatasyncSync(this.#fd);
  }

  truncate(sizeBytes: number): void {
    this.#prepareChange();
    ftruncateSync(this.#fd, sizeBytes);
  }

  size(): number {
    return fstatSync(this.#fd).size;
  }

  close(): void {
    const fd = this.#fd;
    this.#fd = -1;
    if (fd !== -1) this.#retire(fd);
    this.#closeDirect();
  }

  #closeDirect(): void {
    if (typeof this.#directFd === "number") this.#retire(this.#directFd);
    this.#directFd = null;
  }

  #prepareChange(): void {
    this.#requireHeld();
    if (this.#sharedPath !== null) this.#own(this.#sharedPath);
  }

  /** Keeps the descriptors open until the change has ended, and reports every error asynchronously. */
  #changeLater(done: Done, start: (ended: Done) => void): void {
    const ended: Done = (error) => {
      this.#callEnded();
      done(error);
    };
    this.#callsInFlight++;
    try {
      this.#prepareChange();
      start(ended);
    } catch (error) {
      setImmediate(ended, error as Error);
    }
  }

  /**
   * Breaks hard links before the first change, by replacing the file with a copy, so that other links keep the old
   * contents. The rename is synced first, so that a crash cannot bring the old file back.
   */
  #own(path: string): void {
    if (fstatSync(this.#fd).nlink > 1) {
      const fd = takeCopy(path);
      this.#retire(this.#fd);
      this.#fd = fd;
    }
    this.#sharedPath = null;
  }

  #retire(fd: number): void {
    if (this.#callsInFlight === 0) closeFile(fd);
    else this.#retiredFds.push(fd);
  }

  #callEnded(): void {
    this.#callsInFlight--;
    if (this.#callsInFlight === 0) for (const fd of this.#retiredFds.splice(0)) blockFreer.close(fd);
  }

  #whyNotHeld(): Error | null {
    try {
      this.#requireHeld();
      return null;
    } catch (error) {
      return error as Error;
    }
  }
}

/** Durably replaces a file with a copy of itself and returns the copy's descriptor. */
function takeCopy(path: string): number {
  const copy = path + COPY_SUFFIX;
  let fd = -1;
  try {
    copyFileSync(path, copy, constants.COPYFILE_FICLONE);
    fd = openSync(copy, "r+");
    fdatasyncSync(fd);
    files.rename(copy, path);
    fsyncDirectoryNow(dirname(path));
    return fd;
  } catch (error) {
    if (fd !== -1) closeFile(fd);
    rmSync(copy, { force: true });
    throw error;
  }
}

/** Writes on the thread pool, and continues after a short write. */
function writeAll(
  fd: number,
  { buffers, position }: { readonly buffers: readonly Uint8Array[]; readonly position: number },
  done: Done,
): void {
  let size = 0;
  for (const buffer of buffers) size += buffer.length;
  writev(fd, buffers, position, (error, count) => {
    if (error !== null || count === size) return done(error);
    if (count === 0) return done(new Error(`a write of ${size} bytes made no progress and reported no error`));
    writeAll(fd, { buffers: slice(buffers, count, size), position: position + count }, done);
  });
}
