import { asServerError } from "./data-dir.ts";

/** Adds the directory's path to system errors from `work`, which do not include it. */
export function withDirectoryErrors(directory: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    if (error instanceof Error && "syscall" in error) throw asServerError(error, directory);
    throw error;
  }
}
