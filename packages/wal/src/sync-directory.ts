import { isOutOfDescriptors } from "./errors.ts";
import type { Done } from "./log/types.ts";
import { parentOf } from "./paths.ts";
import type { Disk, EventLog, Timers } from "./ports.ts";

const RETRY_MS = 50;

interface SyncPorts {
  readonly disk: Disk;
  readonly timers: Timers;
  readonly log?: EventLog;
}

/** Wraps `Disk.syncDirectory`, which has to open the directory, and retries while no file descriptor is available. */
export function syncDirectory(at: SyncPorts, path: string, done: Done): void {
  let isLate = false;
  const sync = () =>
    at.disk.syncFolder(path, (error) => {
      if (!isOutOfDescriptors(error)) return done(error);
      if (!isLate) at.log?.("warn", "too many open files: delaying a directory sync", { directory: path });
      isLate = true;
      at.timers.set(RETRY_MS, sync);
    });
  sync();
}

/** Creates a directory, unless it exists, and makes its name durable. */
export function makeDurableDirectory(disk: Pick<Disk, "makeFolder" | "syncFolderNow">, path: string): void {
  disk.makeFolder(path);
  disk.syncFolderNow(parentOf(path));
}
