import { systemErrorCode, WalError } from "../errors.ts";
import { requireFunction } from "../input/values.ts";
import type { Disk, DiskLock } from "../ports.ts";
import { lockDirectory } from "./directory-lock.ts";
import { fsyncDirectory, fsyncDirectoryNow } from "./directory-sync.ts";
import { files } from "./files.ts";
import { NodeFile } from "./node-file.ts";
import { readVolume } from "./read-volume.ts";
import { isThreadPoolBacklogged } from "./thread-pool.ts";

const FLAGS = { create: "wx+", open: "r+", read: "r" } as const;

/** The `Disk` adapter for the local file system. */
export const nodeDisk: Disk = { ...makeNodeDisk(() => {}), lock };

/**
 * Creates a `Disk` adapter for the local file system that is fenced by the caller's lock or lease, and therefore has no
 * `lock` method.
 *
 * @param requireHeld Throws if ownership was lost. Called before each change and before a sync is reported as done.
 * @param onSynced Called with the duration of each asynchronous file sync.
 */
export function makeNodeDisk(requireHeld: () => void, onSynced: (tookMs: number) => void = () => {}): Disk {
  requireFunction("requireHeld", requireHeld);
  requireFunction("onSynced", onSynced);
  return {
    open(path, mode) {
      if (mode === "create") requireHeld();
      const sharedPath = mode === "open" ? path : null;
      return new NodeFile(files.open(path, FLAGS[mode]), { requireHeld, onSynced, sharedPath });
    },
    exists: (path) => files.exists(path),
    list,
    makeFolder(path) {
      requireHeld();
      files.makeDirectory(path);
    },
    rename(from, to) {
      requireHeld();
      files.rename(from, to);
    },
    remove(path) {
      requireHeld();
      files.remove(path);
    },
    syncFolder: fsyncDirectory,
    syncFolderNow: fsyncDirectoryNow,
    isBacklogged: isThreadPoolBacklogged,
    volume: readVolume,
  };
}

function lock(directory: string): DiskLock | null {
  return lockDirectory(directory, "open", (owner = "another process") => {
    const advice = "close the log there, or choose another directory";
    return new WalError("folderInUse", `${directory} is in use by ${owner}: ${advice}`);
  });
}

function list(directory: string): string[] {
  try {
    return files.list(directory).sort();
  } catch (error) {
    if (systemErrorCode(error) === "ENOENT") return [];
    throw error;
  }
}
