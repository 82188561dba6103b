import { open, readdir } from "node:fs/promises";
import { join } from "node:path";

/** Exceeds the thread pool size, so that the disk stays busy. */
const SYNCS_MAX = 16;
/** Windows syncs only files that are open for writing, and no directories. */
const IS_WINDOWS = process.platform === "win32";

/** Syncs everything in a directory concurrently. Syncing thousands of small files sequentially would take minutes. */
export async function syncTree(directory: string): Promise<void> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile() || (entry.isDirectory() && !IS_WINDOWS))
    .map((entry) => join(entry.parentPath, entry.name));
  const left = (IS_WINDOWS ? paths : [...paths, directory]).values();
  await Promise.all(Array.from({ length: SYNCS_MAX }, () => syncEach(left)));
}

async function syncEach(paths: Iterable<string>): Promise<void> {
  for (const path of paths) {
    const file = await open(path, IS_WINDOWS ? "r+" : "r");
    try {
      await file.sync();
    } finally {
      await file.close();
    }
  }
}
