import {
  close,
  constants,
  copyFileSync,
  existsSync,
  fdatasync,
  fdatasyncSync,
  fstatSync,
  fsync,
  fsyncSync,
  ftruncateSync,
  mkdirSync,
  open,
  openSync,
  read,
  readdirSync,
  readSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
  unlinkSync,
  writevSync,
} from "node:fs";
import { performance } from "node:perf_hooks";
import type { Disk, DiskFile } from "../ports.ts";
import { closeFile, isHarmlessAtClose } from "./close-file.ts";
import { systemErrorCode } from "./system-error.ts";

/** The `Disk` adapter for the local file system. */
export const nodeDisk: Disk = makeNodeDisk(() => {});

/**
 * Creates a `Disk` adapter for the local file system that is fenced by a lock or lease.
 *
 * @param requireHeld Throws if ownership was lost. Called before each change and before a sync is reported as done.
 * @param onSynced Called with the duration of each asynchronous file sync.
 */
export function makeNodeDisk(requireHeld: () => void, onSynced: (tookMs: number) => void = () => {}): Disk {
  return {
    open(path, mode) {
      if (mode === "create") requireHeld();
      const sharedPath = mode === "open" ? path : null;
      return new NodeFile(openSync(path, FLAGS[mode]), { requireHeld, onSynced, sharedPath });
    },
    exists: existsSync,
    list,
    makeFolder(path) {
      requireHeld();
      mkdirSync(path, { recursive: true });
    },
    rename(from, to) {
      requireHeld();
      renameSync(from, to);
    },
    remove(path) {
      requireHeld();
      remove(path);
    },
    syncFolder,
    syncFolderNow(path) {
      const fd = openSync(path, "r");
      try {
        fsyncSync(fd);
      } finally {
        closeFile(fd);
      }
    },
    volume(directory) {
      const { blocks, bavail, bsize } = statfsSync(directory);
      return { totalBytes: blocks * bsize, usableBytes: bavail * bsize };
    },
  };
}

function list(directory: string): string[] {
  try {
    return readdirSync(directory).sort();
  } catch (error) {
    if (systemErrorCode(error) === "ENOENT") return [];
    throw error;
  }
}

function remove(path: string): void {
  const fd = openedIfLarge(path);
  if (fd === undefined) return rmSync(path, { recursive: true, force: true });
  try {
    unlinkSync(path);
  } finally {
    blockFreer.close(fd);
  }
}

function syncFolder(path: string, done: (error: Error | null) => void): void {
  open(path, "r", (openError, fd) => {
    if (openError !== null) return done(openError);
    fsync(fd, (error) => {
      closeFile(fd);
      done(error);
    });
  });
}

/** Files of at least this size are removed in two steps. See {@link BlockFreer}. */
const LARGE_FILE_BYTES = 4 * 1024 * 1024;
/** Maximum descriptors of removed files queued for closing. Any more are closed synchronously. */
const REMOVED_FILES_MAX = 64;

/**
 * Closes unlinked files on the thread pool. The last close frees a file's blocks and cached pages, which takes about
 * 0.2 ms per megabyte. Runs one at a time, because the pool is small and the journal needs a thread for its syncs.
 */
class BlockFreer {
  readonly #waiting: number[] = [];
  #busy = false;

  close(fd: number): void {
    if (this.#waiting.length >= REMOVED_FILES_MAX) return closeFile(fd);
    this.#waiting.push(fd);
    if (!this.#busy) this.#next();
  }

  #next(): void {
    const fd = this.#waiting.shift();
    this.#busy = fd !== undefined;
    if (fd === undefined) return;
    close(fd, (error) => {
      // Any other error is a bug, since nothing else has this descriptor.
      if (error && !isHarmlessAtClose(error)) throw error;
      this.#next();
    });
  }
}

const blockFreer = new BlockFreer();

/** Opens the path if it is a large file. Returns undefined otherwise, or if no descriptor is available. */
function openedIfLarge(path: string): number | undefined {
  const status = statSync(path, { throwIfNoEntry: false });
  if (!status?.isFile() || status.size < LARGE_FILE_BYTES) return undefined;
  try {
    return openSync(path, "r");
  } catch (error) {
    if (["EMFILE", "ENFILE"].includes(systemErrorCode(error) ?? "")) return undefined;
    throw error;
  }
}

/**
 * Size of one device request for cold reads. Kept small, because the journal's next sync, which producers wait for,
 * queues behind it.
 */
const READ_SLICE_BYTES = 256 * 1024;

const FLAGS = { create: "wx+", open: "r+", read: "r" } as const;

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
class NodeFile implements DiskFile {
  /** −1 once closed, so that every system call fails. */
  #fd: number;
  readonly #requireHeld: () => void;
  readonly #onSynced: (tookMs: number) => void;
  /** Path of a preexisting file, which may have other hard links. Cleared at the first change. */
  #sharedPath: string | null;
  /** Syncs and reads in flight on other threads. */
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
      const wanted = Math.min(target.length - from, READ_SLICE_BYTES);
      read(fd, target, from, wanted, position + from, (error, count) => {
        const sizeBytes = from + (error === null ? count : 0);
        if (error === null && count > 0 && sizeBytes < target.length) return readFrom(sizeBytes);
        this.#callEnded();
        done(error, sizeBytes);
      });
    };
    readFrom(0);
  }

  write(buffers: readonly Uint8Array[], position: number): void {
    this.#requireHeld();
    if (this.#sharedPath !== null) this.#own(this.#sharedPath);
    let size = 0;
    for (const buffer of buffers) size += buffer.length;
    let written = writevSync(this.#fd, buffers, position);
    while (written < size) {
      const count = writevSync(this.#fd, withoutFirst(buffers, written), position + written);
      if (count === 0) throw new Error(`a write stopped after ${written} of ${size} bytes without an error`);
      written += count;
    }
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
    this.#requireHeld();
    if (this.#sharedPath !== null) this.#own(this.#sharedPath);
    ftruncateSync(this.#fd, sizeBytes);
  }

  size(): number {
    return fstatSync(this.#fd).size;
  }

  close(): void {
    const fd = this.#fd;
    this.#fd = -1;
    if (fd !== -1) this.#retire(fd);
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
    fd = openSync(copy, FLAGS.open);
    fdatasyncSync(fd);
    renameSync(copy, path);
    nodeDisk.syncFolderNow(path.slice(0, path.lastIndexOf("/")) || "/");
    return fd;
  } catch (error) {
    if (fd !== -1) closeFile(fd);
    rmSync(copy, { force: true });
    throw error;
  }
}

/** Returns the unwritten part of the buffers after a short write. */
function withoutFirst(buffers: readonly Uint8Array[], bytes: number): Uint8Array[] {
  let index = 0;
  let skip = bytes;
  while (index < buffers.length && skip >= buffers[index]!.length) skip -= buffers[index++]!.length;
  const rest = buffers.slice(index);
  if (skip > 0) rest[0] = rest[0]!.subarray(skip);
  return rest;
}
