import { slice } from "../log/slice.ts";
import type { DiskFile } from "../ports.ts";
import type { DiskRequest } from "./disk-device.ts";
import {
  type DiskFault,
  type DiskFaults,
  type DiskOperation,
  type FaultRange,
  isFailure,
  systemError,
  type WrongReadFault,
} from "./disk-faults.ts";
import type { SimInode } from "./sim-inode.ts";
import { isZero, zeroes } from "./sparse-bytes.ts";

/** The disk operations that a simulated file needs. */
export interface SimFileOwner {
  readonly faults: DiskFaults;
  /** Operations that changed the disk so far. */
  readonly operation: number;
  /** Throws if an injected fault fails the operation. Returns a fault that corrupts it silently. */
  begin(on: DiskOperation, path: string, range?: FaultRange): DiskFault | undefined;
  /** Counts a change, and returns its number. */
  change(): number;
  /** Whether overwrites need free space. */
  readonly copiesOnWrite: boolean;
  /** Throws if the files would exceed the capacity. */
  requireRoom(growthBytes: number, path: string): void;
  /** Throws if the process that opened the file has exited. */
  requireLife(incarnation: number): void;
  /** Runs `work` and then `done` when the device is ready, unless the process has restarted. */
  completeLater(request: DiskRequest, work: () => Error | null, done: (error: Error | null) => void): void;
  syncFile(inode: SimInode, path: string, operation: number): Error | null;
  closed(): void;
}

/** An open file of a simulated disk. */
export class SimFile implements DiskFile {
  readonly #disk: SimFileOwner;
  readonly #inode: SimInode;
  readonly #path: string;
  readonly #incarnation: number;
  readonly #writable: boolean;
  #open = true;

  constructor(disk: SimFileOwner, file: { inode: SimInode; path: string; incarnation: number; writable: boolean }) {
    this.#disk = disk;
    this.#inode = file.inode;
    this.#path = file.path;
    this.#incarnation = file.incarnation;
    this.#writable = file.writable;
  }

  read(target: Uint8Array, position: number): number {
    this.#require(false);
    if (this.#disk.faults.none) return this.#inode.read(target, position);
    const fault = this.#disk.begin("read", this.#path, { position, sizeBytes: target.length });
    return fault?.on === "read"
      ? this.#wrongRead(fault as WrongReadFault, target, position)
      : this.#inode.read(target, position);
  }

  /** Reads half now and half at completion, because a real kernel copies page by page during concurrent writes. */
  readLater(target: Uint8Array, position: number, done: (error: Error | null, sizeBytes: number) => void): void {
    this.#require(false);
    const halfBytes = target.length >>> 1;
    let sizeBytes = this.#inode.read(target.subarray(0, halfBytes), position);
    const readRest = () => {
      const fault = this.#disk.faults.none
        ? undefined
        : this.#disk.faults.strike("read", this.#path, { position, sizeBytes: target.length });
      if (isFailure(fault)) return systemError(fault.code, "read", this.#path);
      if (fault?.on === "read") sizeBytes = this.#wrongRead(fault as WrongReadFault, target, position);
      else if (sizeBytes === halfBytes) {
        sizeBytes += this.#inode.read(target.subarray(halfBytes), position + halfBytes);
      }
      return null;
    };
    const read = { on: "read", path: this.#path } as const;
    this.#disk.completeLater(read, readRest, (error) => done(error, error === null ? sizeBytes : 0));
  }

  write(buffers: readonly Uint8Array[], position: number): void {
    this.#require(true);
    this.#write(buffers, position);
  }

  /** Writes half now and half at completion, so that a caller that changes the buffers or the range is found out. */
  protected startWrite(
    { buffers, position, isDurable }: { buffers: readonly Uint8Array[]; position: number; isDurable: boolean },
    done: (error: Error | null) => void,
  ): void {
    this.#require(true);
    const sizeBytes = buffers.reduce((sum, bytes) => sum + bytes.length, 0);
    const attempt = (from: number, to: number): Error | null => {
      try {
        if (to > from) this.#write(slice(buffers, from, to), position + from);
        return null;
      } catch (error) {
        if (!("code" in (error as Error))) throw error;
        return error as Error;
      }
    };
    const firstError = attempt(0, sizeBytes >>> 1);
    const path = this.#path;
    const finish = () => {
      const error = firstError ?? attempt(sizeBytes >>> 1, sizeBytes);
      return error !== null || !isDurable ? error : this.#disk.syncFile(this.#inode, path, this.#disk.operation);
    };
    this.#disk.completeLater({ on: isDurable ? "datasync" : "write", path }, finish, done);
  }

  #write(buffers: readonly Uint8Array[], position: number): void {
    const whole = gathered(buffers);
    const fault = this.#disk.faults.none
      ? undefined
      : this.#disk.faults.strike("write", this.#path, { position, sizeBytes: whole.length });
    if (isFailure(fault)) {
      const torn = whole.subarray(0, fault.tornAfterBytes ?? 0);
      if (torn.length > 0) this.#inode.write(torn, position, this.#disk.change());
      throw systemError(fault.code, "write", this.#path);
    }
    const growthBytes = position + whole.length - this.#inode.sizeBytes;
    this.#disk.requireRoom(this.#disk.copiesOnWrite ? whole.length : growthBytes, this.#path);
    const operation = this.#disk.change();
    this.#inode.write(whole, position, operation, fault?.on === "write" ? fault : undefined);
  }

  datasync(done: (error: Error | null) => void): void {
    this.#require(false);
    const operation = this.#disk.operation;
    const path = this.#path;
    this.#disk.completeLater({ on: "datasync", path }, () => this.#disk.syncFile(this.#inode, path, operation), done);
  }

  datasyncNow(): void {
    this.#require(false);
    const error = this.#disk.syncFile(this.#inode, this.#path, this.#disk.operation);
    if (error) throw error;
  }

  truncate(sizeBytes: number): void {
    this.#require(true);
    this.#disk.begin("truncate", this.#path);
    this.#disk.requireRoom(sizeBytes - this.#inode.sizeBytes, this.#path);
    this.#inode.truncate(sizeBytes, this.#disk.change());
  }

  size(): number {
    this.#require(false);
    return this.#inode.sizeBytes;
  }

  close(): void {
    this.#require(false);
    this.#open = false;
    this.#disk.closed();
  }

  #wrongRead({ stale, flips = 0, position: at }: WrongReadFault, target: Uint8Array, position: number): number {
    const count = stale ? this.#inode.readStale(target, position) : this.#inode.read(target, position);
    const flipped = (at ?? position) - position;
    if (flipped < count) target[flipped]! ^= flips;
    return count;
  }

  #require(writable: boolean): void {
    this.#disk.requireLife(this.#incarnation);
    if (!this.#open) throw systemError("EBADF", "use", this.#path);
    if (writable && !this.#writable) throw systemError("EBADF", "write", this.#path);
  }
}

/** A simulated file that can also write on another thread. */
export class ThreadedSimFile extends SimFile {
  writeLater(buffers: readonly Uint8Array[], position: number, done: (error: Error | null) => void): void {
    this.startWrite({ buffers, position, isDurable: false }, done);
  }

  writeDurably(buffers: readonly Uint8Array[], position: number, done: (error: Error | null) => void): void {
    this.startWrite({ buffers, position, isDurable: true }, done);
  }
}

const PREALLOCATED_BYTES_MIN = 1024;
/** Small writes are copied into a shared slab, because a separate allocation costs more than the rest of the write. */
const SLAB_BYTES = 64 * 1024;
let slab = new Uint8Array(0);
let slabUsedBytes = 0;

function allocated(sizeBytes: number): Uint8Array {
  if (sizeBytes * 8 > SLAB_BYTES) return new Uint8Array(sizeBytes);
  if (slabUsedBytes + sizeBytes > slab.length) {
    slab = new Uint8Array(SLAB_BYTES);
    slabUsedBytes = 0;
  }
  slabUsedBytes += sizeBytes;
  return slab.subarray(slabUsedBytes - sizeBytes, slabUsedBytes);
}

/** Copies the buffers into one, because callers reuse them. */
function gathered(buffers: readonly Uint8Array[]): Uint8Array {
  const [first] = buffers;
  // A file is being preallocated.
  if (buffers.length === 1 && first!.length > PREALLOCATED_BYTES_MIN && isZero(first!)) {
    return zeroes(first!.length) ?? first!.slice();
  }
  let sizeBytes = 0;
  for (const bytes of buffers) sizeBytes += bytes.length;
  const whole = allocated(sizeBytes);
  let at = 0;
  for (const bytes of buffers) {
    whole.set(bytes, at);
    at += bytes.length;
  }
  return whole;
}
