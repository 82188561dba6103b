import type { Done } from "../log/types.ts";
import type { Disk, DiskFile } from "../ports.ts";

/**
 * Replaces a file atomically: writes to the start of a temporary file, syncs it and renames it. Does not sync the
 * directory. On failure the temporary file is removed, since the page cache cannot be trusted after a failed sync.
 *
 * @param paths Set `ready` if the temporary file is preallocated, so that no free space is needed. Its contents past
 * `bytes` are kept.
 */
export function replaceFile(
  disk: Disk,
  paths: { readonly through: string; readonly to: string; readonly ready: boolean },
  bytes: Uint8Array,
  done: Done,
): void {
  const { through, to } = paths;
  const end = (error: Error | null) => {
    try {
      if (error) throw error;
      disk.rename(through, to);
    } catch (cause) {
      try {
        disk.remove(through);
      } catch {
        // Report the original error. The next attempt overwrites a file that could not be removed.
      }
      done(cause as Error);
      return;
    }
    done(null);
  };
  try {
    if (!paths.ready) disk.remove(through);
  } catch (error) {
    return end(error as Error);
  }
  overwriteFile(disk, through, bytes, end);
}

/** Writes to the start of a file, which is created if it is missing, and syncs it. Does not sync the directory. */
export function overwriteFile(disk: Disk, path: string, bytes: Uint8Array, done: Done): void {
  let file: DiskFile | null = null;
  const end: Done = (error) => {
    try {
      file?.close();
    } catch (cause) {
      return done(cause as Error);
    }
    done(error);
  };
  try {
    file = disk.open(path, disk.exists(path) ? "open" : "create");
    file.write([bytes], 0);
    file.datasync(end);
  } catch (error) {
    end(error as Error);
  }
}
