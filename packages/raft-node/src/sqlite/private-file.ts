import { closeSync, existsSync, openSync } from "node:fs";

export const PRIVATE_FILE_MODE = 0o600;

/** Creates a missing database file, which SQLite would let everyone read. Its -wal and -shm files inherit the mode. */
export function createPrivateFile(path: string): void {
  // Closing a descriptor of an existing file would release the locks that this process has on it.
  if (!existsSync(path)) closeSync(openSync(path, "a", PRIVATE_FILE_MODE));
}
