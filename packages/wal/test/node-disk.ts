import { nodeDisk } from "../src/nodejs/node-disk.ts";
import type { Disk, DiskLock } from "../src/ports.ts";

/** One incarnation of a process. After it is killed, its disk, timer and deferred callbacks no longer run. */
export class Incarnation {
  readonly locks: DiskLock[] = [];
  #isOver = false;

  /** Like kill -9: pending system calls complete, but their callbacks do not run. */
  kill(): void {
    this.#isOver = true;
    for (const lock of this.locks) lock.release();
  }

  guard<Args extends unknown[]>(callback: (...args: Args) => void): (...args: Args) => void {
    return (...args) => {
      if (!this.#isOver) callback(...args);
    };
  }
}

/** The real disk for one incarnation. Its files omit the optional methods, so no write is in flight at a kill. */
export function killableDisk(incarnation: Incarnation): Disk {
  return {
    ...nodeDisk,
    syncFolder: (path, done) => nodeDisk.syncFolder(path, incarnation.guard(done)),
    lock(directory) {
      const lock = nodeDisk.lock!(directory);
      if (lock !== null) incarnation.locks.push(lock);
      return lock;
    },
    open(path, mode) {
      const file = nodeDisk.open(path, mode);
      return {
        read: (target, position) => file.read(target, position),
        write: (buffers, position) => file.write(buffers, position),
        datasync: (done) => file.datasync(incarnation.guard(done)),
        datasyncNow: () => file.datasyncNow(),
        truncate: (sizeBytes) => file.truncate(sizeBytes),
        size: () => file.size(),
        close: () => file.close(),
      };
    },
  };
}
