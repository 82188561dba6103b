import { statfsSync } from "node:fs";
import type { ServerError } from "@chronik/common";
import { SocketLock } from "@chronik/wal/node";
import { inUse } from "./in-use.ts";
import { OwnerMark, type OwnerMarkOptions } from "./owner-mark.ts";

export interface DirectoryLockOptions {
  /** Called if another process took over the directory because this one stalled for too long. The process must exit. */
  readonly onLost?: (error: ServerError) => void;
  /** Reports why acquiring the lock is taking time. */
  readonly onWait?: (message: string) => void;
}

/**
 * Locks a directory for one process in two ways: a socket, which other processes on this machine detect immediately,
 * and an owner file, which is also visible to other machines.
 */
export class DirectoryLock {
  readonly #socket: SocketLock | null;
  readonly #mark: OwnerMark;

  private constructor(socket: SocketLock | null, mark: OwnerMark) {
    this.#socket = socket;
    this.#mark = mark;
  }

  /**
   * Acquires the lock. Takes a few seconds if the directory is on shared storage and another machine did not release
   * it.
   *
   * @throws ServerError (FOLDER_IN_USE) if another process holds the lock, or a system error.
   */
  static async acquire(
    directory: string,
    {
      onLost = () => {},
      onWait = () => {},
      ...rest
    }: DirectoryLockOptions & Pick<OwnerMarkOptions, "kind" | "isIntact"> = {},
  ): Promise<DirectoryLock> {
    const socket = await SocketLock.acquire(directory, (owner) => inUse(directory, owner));
    try {
      const isExclusive = socket !== null && isLocal(directory);
      return new DirectoryLock(socket, await OwnerMark.acquire(directory, { ...rest, isExclusive, onLost, onWait }));
    } catch (error) {
      await socket?.release();
      throw error;
    }
  }

  /**
   * Call before every change to the directory.
   *
   * @throws ServerError (FOLDER_IN_USE) if another process has taken it over.
   */
  requireHeld(): void {
    this.#mark.requireHeld();
  }

  async release(): Promise<void> {
    await this.#mark.release();
    await this.#socket?.release();
  }
}

/**
 * Linux magic numbers of file systems that only one machine can mount: bcachefs, btrfs, ext4, F2FS, overlayfs, tmpfs,
 * XFS, ZFS.
 */
const LOCAL_FILE_SYSTEMS = new Set([
  0xca451a4e, 0x9123683e, 0xef53, 0xf2f52010, 0x794c7630, 0x01021994, 0x58465342, 0x2fc12fc1,
]);

function isLocal(directory: string): boolean {
  // The type is a 32-bit value that is signed on some systems.
  return process.platform === "linux" && LOCAL_FILE_SYSTEMS.has(statfsSync(directory).type >>> 0);
}
