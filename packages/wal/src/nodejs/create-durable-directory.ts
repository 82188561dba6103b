import { existsSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { requireOptionalBoolean, requireOptions } from "../input/options.ts";
import { requirePath } from "../input/values.ts";
import { nodeDisk } from "./node-disk.ts";

/**
 * Creates a directory and any missing parents, and syncs them so that they survive a power failure. It does nothing
 * if the path exists.
 *
 * @param path An absolute path.
 * @param options `isPrivate` closes the directory to other users if it is new. Its parents may be shared, so they
 * follow the umask.
 */
export function createDurableDirectory(path: string, options: { readonly isPrivate?: boolean } = {}): void {
  requirePath("path", path);
  requireOptions("the options of createDurableDirectory", options, ["isPrivate"]);
  requireOptionalBoolean("isPrivate", options.isPrivate);
  if (existsSync(path)) return;
  const parent = dirname(path);
  // A root can be missing on Windows, if the drive does not exist.
  if (parent !== path) createDurableDirectory(parent);
  try {
    // Avoid `recursive`: Node retries forever if the system reports ENOENT although the parent exists, as in /proc.
    mkdirSync(path, options.isPrivate ? 0o700 : 0o777);
  } catch (error) {
    // Nodes that start together race to create the parent of their data directories.
    const isCreatedConcurrently = (error as NodeJS.ErrnoException).code === "EEXIST" && existsSync(path);
    if (!isCreatedConcurrently) throw error;
  }
  nodeDisk.syncFolderNow(parent);
}
