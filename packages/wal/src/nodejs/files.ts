import { existsSync, mkdirSync, openSync, readdirSync, renameSync } from "node:fs";
import { remove } from "./block-freer.ts";
import { DIRECTORY_MODE, FILE_MODE } from "./file-modes.ts";
import { WindowsFiles } from "./windows-files.ts";

/** The operations on file names, with POSIX behavior. */
export interface Files {
  open(path: string, flags: string): number;
  exists(path: string): boolean;
  list(directory: string): string[];
  /** Creates a directory and its parents. */
  makeDirectory(path: string): void;
  rename(from: string, to: string): void;
  /** Removes a file, or a directory recursively. */
  remove(path: string): void;
}

const posixFiles: Files = {
  open: (path, flags) => openSync(path, flags, FILE_MODE),
  exists: (path) => existsSync(path),
  list: (directory) => readdirSync(directory),
  makeDirectory: (path) => void mkdirSync(path, { recursive: true, mode: DIRECTORY_MODE }),
  rename: (from, to) => renameSync(from, to),
  remove,
};

export const files: Files = process.platform === "win32" ? new WindowsFiles() : posixFiles;
