import { randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { restrictEntries } from "@chronik/wal/internal/node";
import { createDurableDirectory, nodeDisk } from "@chronik/wal/node";
import type { ListQuery } from "../ports.ts";
import { handOverDirectory, handOverFile } from "./directory-owner.ts";
import { ANNOUNCEMENT_KEY, type Driver, mapOperations, SLICE_BYTES, slicesOf, storeError } from "./driver.ts";

/** Holds the files that are being written. Listings omit it. */
const INCOMING = ".incoming";
/** A file that has been incoming for this long belongs to a process that was killed. */
const ABANDONED_MS = 24 * 3_600_000;
/** The codes of errors that waiting cannot cure. */
const PERMANENT = ["EACCES", "EPERM", "EROFS", "ENOTDIR", "EISDIR"];

/**
 * Stores each object as a file, which is synced and then renamed. Only the owner and the group can read the files.
 *
 * All calls are synchronous. Asynchronous ones would share the process's thread pool with the journal, so a file system
 * that hangs would stop producers.
 */
export function directoryDriver(root: string): Driver {
  let hasCleaned = false;
  const restricted = new Set<string>();
  const driver: Driver = {
    async put(key, { chunks }, _signal, onProgress) {
      const incoming = join(root, INCOMING);
      const path = join(root, key);
      // Otherwise a mistyped or unmounted path would be created on the local disk, and the backup would look healthy.
      if (fs.statSync(dirname(root), { throwIfNoEntry: false }) === undefined) {
        const advice = "Mount or create it, or correct remote.storage.url";
        throw storeError(`the directory ${dirname(root)} does not exist; is it mounted? ${advice}`, true);
      }
      // Only the root is private, so that an operator can open the whole store to a group with one mode.
      createDurableDirectory(root, { isPrivate: true });
      const isAnnouncement = ANNOUNCEMENT_KEY.test(key);
      for (const directory of [incoming, dirname(path)]) {
        // The nodes already use that directory, even if the root belongs to another user.
        if (directory === incoming && fs.existsSync(incoming)) continue;
        createDurableDirectory(directory);
        if (isAnnouncement) handOverDirectory(directory);
      }
      // The root may have other purposes, so only this cluster's part is closed. An announcement goes to another's.
      const top = key.split("/")[0]!;
      if (!isAnnouncement && !restricted.has(top)) {
        restrictEntries(root, [INCOMING, top]);
        restricted.add(top);
      }
      if (!hasCleaned) removeAbandoned(incoming);
      hasCleaned = true;
      const temporary = join(incoming, randomUUID());
      try {
        withFile(fs.openSync(temporary, "wx", 0o640), (fd) => {
          if (isAnnouncement) handOverFile(fd, dirname(path));
          for (const slice of slicesOf(chunks)) {
            fs.writeFileSync(fd, slice);
            onProgress?.(slice.length);
          }
          fs.fdatasyncSync(fd);
        });
        fs.renameSync(temporary, path);
      } finally {
        fs.rmSync(temporary, { force: true });
      }
      nodeDisk.syncFolderNow(dirname(path));
      return true;
    },
    async get(key, range, _signal, onProgress) {
      const opened = unlessMissing(() => fs.openSync(join(root, key), "r"));
      if (opened === null) return null;
      return withFile(opened, (fd) => {
        const { position, size } = range ?? { position: 0, size: fs.fstatSync(fd).size };
        const bytes = Buffer.allocUnsafeSlow(size);
        let filled = 0;
        for (let count = 1; count > 0 && filled < size; filled += count) {
          count = fs.readSync(fd, bytes, filled, Math.min(SLICE_BYTES, size - filled), position + filled);
          onProgress?.(count);
        }
        return bytes.subarray(0, filled);
      });
    },
    list: async (directory, query) => listFiles(root, directory, query, []),
    async delete(key) {
      fs.rmSync(join(root, key), { force: true });
      return null;
    },
  };
  return mapOperations(driver, (operation) =>
    operation().catch((error: NodeJS.ErrnoException) => {
      throw PERMANENT.includes(error.code ?? "") ? storeError(error.message, true) : error;
    }),
  );
}

function listFiles(root: string, directory: string, query: ListQuery, keys: string[]): string[] {
  const entries = unlessMissing(() => fs.readdirSync(join(root, directory), { withFileTypes: true })) ?? [];
  const own = entries.filter(({ name }) => name !== INCOMING && name !== "lost+found");
  for (const key of own.map((entry) => `${directory}${entry.name}${entry.isDirectory() ? "/" : ""}`).sort()) {
    if (keys.length === query.limit) break;
    if (!key.endsWith("/") && key > query.after) keys.push(key);
    if (key.endsWith("/") && (key > query.after || query.after.startsWith(key))) {
      listFiles(root, key, query.isShallow ? { after: query.after, limit: keys.length + 1 } : query, keys);
    }
  }
  return keys;
}

function withFile<Result>(fd: number, use: (fd: number) => Result): Result {
  try {
    return use(fd);
  } finally {
    fs.closeSync(fd);
  }
}

function unlessMissing<Result>(read: () => Result): Result | null {
  try {
    return read();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}

function removeAbandoned(directory: string): void {
  for (const name of fs.readdirSync(directory)) {
    const file = fs.statSync(join(directory, name), { throwIfNoEntry: false });
    if (file !== undefined && Date.now() - file.mtimeMs > ABANDONED_MS)
      fs.rmSync(join(directory, name), { force: true });
  }
}
