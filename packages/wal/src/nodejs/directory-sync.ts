import { fsync, fsyncSync, open, openSync } from "node:fs";
import { closeFile } from "./close-file.ts";

export function fsyncDirectory(path: string, done: (error: Error | null) => void): void {
  open(path, "r", (openError, fd) => {
    if (openError !== null) return done(openError);
    fsync(fd, (error) => {
      closeFile(fd);
      done(error);
    });
  });
}

export function fsyncDirectoryNow(path: string): void {
  const fd = openSync(path, "r");
  try {
    fsyncSync(fd);
  } finally {
    closeFile(fd);
  }
}
