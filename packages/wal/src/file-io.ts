import type { Disk, DiskFile } from "./ports.ts";

/** Opens a file, runs `use`, and closes the file even if `use` throws. `use` must be synchronous. */
export function withFile<Result>(
  disk: Pick<Disk, "open">,
  path: string,
  mode: "create" | "open" | "read",
  use: (file: DiskFile) => Result,
): Result {
  const file = disk.open(path, mode);
  try {
    return use(file);
  } finally {
    file.close();
  }
}

/** Reads a small file synchronously. Throws the disk's error. */
export function readFile(disk: Pick<Disk, "open">, path: string): Uint8Array {
  return withFile(disk, path, "read", (file) => {
    const bytes = new Uint8Array(file.size());
    return bytes.subarray(0, file.read(bytes, 0));
  });
}

/** Recreates a file and, unless `syncs` is false, syncs it. Does not sync the directory. For startup and tools. */
export function writeFile(disk: Disk, path: string, bytes: Uint8Array, { syncs } = { syncs: true }): void {
  disk.remove(path);
  withFile(disk, path, "create", (file) => {
    if (bytes.length > 0) file.write([bytes], 0);
    if (syncs) file.datasyncNow();
  });
}

export function sizeOf(disk: Pick<Disk, "open">, path: string): number {
  return withFile(disk, path, "read", (file) => file.size());
}
