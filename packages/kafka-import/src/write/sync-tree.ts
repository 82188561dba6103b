import { open, readdir } from "node:fs/promises";
import { join } from "node:path";

/** Exceeds the thread pool size, so that the disk stays busy. */
const SYNCS_MAX = 16;

/** Syncs everything in a directory concurrently. Syncing thousands of small files sequentially would take minutes. */
export async function syncTree(directory: string): Promise<void> {
  const entries = await readdir(directory, { recursive: true, withFileTypes: true });
  const paths = entries
    .filter((entry) => entry.isFile() || entry.isDirectory())
    .map((entry) => join(entry.parentPath, entry.name));
  const left = [...paths, directory].values();
  await Promise.all(Array.from({ length: SYNCS_MAX }, () => syncEach(left)));
}

async function syncEach(paths: Iterable<string>): Promise<void> {
  for (const path of paths) {
    const file = await open(path, "r");
    try {
      await file.sync();
    } finally {
      await file.close();
    }
  }
}
