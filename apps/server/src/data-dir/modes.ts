import { existsSync, lstatSync } from "node:fs";
import { join } from "node:path";
import { restrictDirectory } from "@chronik/wal/internal/node";

/** The entries of a data directory that may be links to other devices. */
const JOURNALS = ["journal", "raft"];

/** Denies other users access to a data directory and its journals. Reports what the file system leaves open. */
export function restrictDataDir(path: string, warn: (message: string) => void): void {
  const links = JOURNALS.map((name) => join(path, name)).filter(
    (journal) => existsSync(journal) && lstatSync(journal).isSymbolicLink(),
  );
  for (const directory of [path, ...links]) {
    const [open] = restrictDirectory(directory);
    if (open === undefined) continue;
    warn(
      `other users of this machine may be able to read ${open}, whose mode cannot be changed; run chmod o-rwx ` +
        `${directory} as its owner, or restrict access in its mount options`,
    );
  }
}
