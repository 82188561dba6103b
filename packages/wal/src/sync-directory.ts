import { isOutOfDescriptors } from "./errors.ts";
import type { Done } from "./log/types.ts";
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
      if (!isLate)
        at.log?.("warn", "too many open files: delaying a directory sync", { directory: path, folder: path });
      isLate = true;
      at.timers.set(RETRY_MS, sync);
    });
  sync();
}
