import type { Disk } from "./ports.ts";

/** Recreates a file and, unless `syncs` is false, syncs it. Does not sync the directory. For startup and tools. */
export function writeFile(disk: Disk, path: string, bytes: Uint8Array, { syncs } = { syncs: true }): void {
  disk.remove(path);
  const file = disk.open(path, "create");
  try {
    if (bytes.length > 0) file.write([bytes], 0);
    if (syncs) file.datasyncNow();
  } finally {
    file.close();
  }
}
