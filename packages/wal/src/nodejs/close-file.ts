import { closeSync } from "node:fs";
import { systemErrorCode } from "../errors.ts";

/** Errors of earlier writes that close may report, as on NFS. The descriptor is still closed. */
const ABOUT_WRITES = new Set<string | undefined>(["EIO", "ENOSPC", "EDQUOT"]);

/**
 * Whether an error from close(2) can be ignored. Data counts as written only after a sync, and unsynced data is
 * rewritten or can be rebuilt.
 */
export function isHarmlessAtClose(error: unknown): boolean {
  return ABOUT_WRITES.has(systemErrorCode(error));
}

/** Like `closeSync`, but ignores errors of earlier writes. The `close` parameter is for tests. */
export function closeFile(fd: number, close: (fd: number) => void = closeSync): void {
  try {
    close(fd);
  } catch (error) {
    if (!isHarmlessAtClose(error)) throw error;
  }
}
