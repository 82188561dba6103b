import { requireFunction, requirePath } from "../input/values.ts";
import type { DiskLock } from "../ports.ts";
import { lockDirectory } from "./directory-lock.ts";

/**
 * Locks a directory for one process on this machine (Node has no flock). The lock is a listening Unix socket in the
 * directory, `.lock.<n>`. The kernel accepts connections to it exactly as long as the process has it open, so the lock
 * is released on any exit, including kill -9, and stays held while the process is stopped or hung. It relies on no file
 * contents, process ids or clocks, so it also works between containers that share the directory.
 *
 * On Windows the lock is a named pipe, which disappears with its process.
 *
 * A log takes the same lock while it is open, so you need this class only to protect your own files. The thread that
 * holds it can still open one log in the directory.
 */
export class SocketLock {
  readonly #lock: DiskLock;

  private constructor(lock: DiskLock) {
    this.#lock = lock;
  }

  /**
   * Locks an existing directory until {@link release} is called or the process exits.
   *
   * **If the result is null, the directory is not locked.** That happens if no socket can be created in it, as on a
   * file system that does not support sockets.
   *
   * @param inUse Creates the error to throw if the lock is already held. `owner` describes the holder, if known.
   * @throws The system's error if the directory does not exist or cannot be read.
   */
  static async acquire(directory: string, inUse: (owner?: string) => Error): Promise<SocketLock | null> {
    requirePath("directory", directory);
    requireFunction("inUse", inUse);
    const lock = lockDirectory(directory, "reserve", inUse);
    return lock === null ? null : new SocketLock(lock);
  }

  /** Releases the lock. Further calls have no effect. */
  async release(): Promise<void> {
    this.#lock.release();
  }
}
