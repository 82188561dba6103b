import * as fs from "node:fs";
import type { Disk, DiskFile } from "../src/ports.ts";

/** One incarnation of a process. After it is killed, its disk, timer and deferred callbacks no longer run. */
export class Incarnation {
  #isOver = false;

  /** Like kill -9: pending system calls complete, but their callbacks do not run. */
  kill(): void {
    this.#isOver = true;
  }

  guard<Args extends unknown[]>(callback: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      if (!this.#isOver) callback(...args);
    };
  }
}

/** A minimal disk over `node:fs`, for running the suites on a real file system. */
export const nodeDisk = (incarnation: Incarnation): Disk => ({
  open(path, mode) {
    return new NodeFile(fs.openSync(path, { create: "wx+", open: "r+", read: "r" }[mode]), incarnation);
  },
  exists: (path) => fs.existsSync(path),
  list(directory) {
    return fs.existsSync(directory) ? fs.readdirSync(directory).sort() : [];
  },
  makeFolder(path) {
    fs.mkdirSync(path, { recursive: true });
  },
  rename: (from, to) => fs.renameSync(from, to),
  remove: (path) => fs.rmSync(path, { recursive: true, force: true }),
  syncFolder(path, done) {
    const directory = fs.openSync(path, "r");
    const guarded = incarnation.guard(done);
    fs.fsync(directory, (error) => {
      fs.closeSync(directory);
      guarded(error);
    });
  },
  syncFolderNow(path) {
    const directory = fs.openSync(path, "r");
    try {
      fs.fsyncSync(directory);
    } finally {
      fs.closeSync(directory);
    }
  },
});

class NodeFile implements DiskFile {
  readonly #descriptor: number;
  readonly #incarnation: Incarnation;

  constructor(descriptor: number, incarnation: Incarnation) {
    this.#descriptor = descriptor;
    this.#incarnation = incarnation;
  }

  read(target: Uint8Array, position: number): number {
    let total = 0;
    while (total < target.length) {
      const read = fs.readSync(this.#descriptor, target, total, target.length - total, position + total);
      if (read === 0) break;
      total += read;
    }
    return total;
  }

  write(buffers: readonly Uint8Array[], position: number): void {
    let sizeBytes = 0;
    for (const bytes of buffers) sizeBytes += bytes.length;
    if (sizeBytes === 0) return;
    const written = fs.writevSync(this.#descriptor, buffers as Uint8Array[], position);
    if (written !== sizeBytes) throw new Error(`only ${written} of ${sizeBytes} bytes were written`);
  }

  datasync(done: (error: Error | null) => void): void {
    fs.fdatasync(this.#descriptor, this.#incarnation.guard(done));
  }

  datasyncNow(): void {
    fs.fdatasyncSync(this.#descriptor);
  }

  truncate(sizeBytes: number): void {
    fs.ftruncateSync(this.#descriptor, sizeBytes);
  }

  size(): number {
    return fs.fstatSync(this.#descriptor).size;
  }

  close(): void {
    fs.closeSync(this.#descriptor);
  }
}
