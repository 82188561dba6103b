import { fsync, fsyncSync, open, openSync } from "node:fs";
import { closeFile } from "./close-file.ts";

/** On Windows, Node.js cannot sync a directory (EPERM), so new names may not survive a power failure there. */
const CAN_SYNC = process.platform !== "win32";

export function fsyncDirectory(path: string, done: (error: Error | null) => void): void {
  if (!CAN_SYNC) return void setImmediate(done, null);
  open(path, "r", (openError, fd) => {
    if (openError !== null) return done(openError);
    fsync(fd, (error) => {
      closeFile(fd);
      done(error);
    });
  });
}

export function fsyncDirectoryNow(path: string): void {
  if (!CAN_SYNC) return;
  const fd = openSync(path, "r");
  try {
    fsyncSync(fd);
  } finally {
    closeFile(fd);
  }
}
