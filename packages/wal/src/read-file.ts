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
