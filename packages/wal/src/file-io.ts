import type { Disk } from "./ports.ts";

/** Reads a small file synchronously. Throws the disk's error. */
export function readFile(disk: Pick<Disk, "open">, path: string): Uint8Array {
  const file = disk.open(path, "read");
  try {
    const bytes = new Uint8Array(file.size());
    return bytes.subarray(0, file.read(bytes, 0));
  } finally {
    file.close();
  }
}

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

export function sizeOf(disk: Pick<Disk, "open">, path: string): number {
  const file = disk.open(path, "read");
  try {
    return file.size();
  } finally {
    file.close();
  }
}
