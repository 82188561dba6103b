import { existsSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { nodeDisk } from "./node-disk.ts";

/**
 * Makes a folder and its parents where they do not exist. They are there after a power failure, too.
 *
 * @param path Absolute.
 */
export function makeDurableFolder(path: string): void {
  if (existsSync(path)) return;
  const parent = dirname(path);
  makeDurableFolder(parent);
  try {
    // Not with `recursive`: where the system says ENOENT although the parent is there, as in /proc, Node tries for ever.
    mkdirSync(path);
  } catch (error) {
    // Nodes that start together each make the parent of their data folders.
    const isMadeByAnother = (error as NodeJS.ErrnoException).code === "EEXIST" && existsSync(path);
    if (!isMadeByAnother) throw error;
  }
  nodeDisk.syncFolderNow(parent);
}
