import { open, rm } from "node:fs/promises";
import { join } from "node:path";
import { nodePorts } from "@chronik/wal/node";
import type { Files, FileWriter } from "../ports.ts";
import { awaitedLater } from "../snapshots/awaited-later.ts";
import { allocateReadBuffer } from "../snapshots/read-buffers.ts";

/**
 * A sync of the log can have to wait for other dirty data on the same file system, so a snapshot is synced as it grows.
 * Writing continues during a sync, for at most another interval.
 */
const SYNC_INTERVAL_BYTES = 4 * 1024 * 1024;

/** Snapshot files in a directory. All I/O is off the event loop. */
export class SnapshotDirectory implements Files {
  readonly #path: string;

  constructor(path: string) {
    this.#path = path;
  }

  async create(name: string): Promise<FileWriter> {
    const file = await open(join(this.#path, name), "wx", 0o600);
    let unsyncedBytes = 0;
    let syncing = Promise.resolve();
    return {
      write: async (bytes) => {
        await file.appendFile(bytes);
        unsyncedBytes += bytes.length;
        if (unsyncedBytes < SYNC_INTERVAL_BYTES) return;
        unsyncedBytes = 0;
        await syncing;
        syncing = awaitedLater(file.datasync());
      },
      finish: async () => {
        // The kernel reports a failed write to only one sync.
        await syncing;
        await file.datasync();
        await file.close();
        await new Promise<void>((resolve, reject) =>
          nodePorts.disk.syncFolder(this.#path, (error) => (error === null ? resolve() : reject(error))),
        );
      },
      discard: async () => {
        await file.close();
        await this.remove(name);
      },
    };
  }

  async read(name: string, position: number, sizeBytes: number): Promise<Buffer> {
    await using file = await open(join(this.#path, name), "r");
    const buffer = allocateReadBuffer(sizeBytes);
    let filled = 0;
    for (let bytesRead = -1; bytesRead !== 0 && filled < sizeBytes; filled += bytesRead) {
      ({ bytesRead } = await file.read(buffer, filled, sizeBytes - filled, position + filled));
    }
    return buffer.subarray(0, filled);
  }

  remove(name: string): Promise<void> {
    return rm(join(this.#path, name), { force: true });
  }

  async freeBytes(): Promise<number> {
    return nodePorts.disk.volume!(this.#path).usableBytes;
  }
}
