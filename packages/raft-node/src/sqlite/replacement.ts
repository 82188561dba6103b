/** Builds the database of a snapshot next to the current one, and puts it in its place. */
import { createHash, randomUUID } from "node:crypto";
import { close, closeSync, existsSync, fsyncSync, openSync, readdirSync, renameSync, rmSync } from "node:fs";
import { open } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { promisify, types } from "node:util";
import { Bookkeeping } from "./bookkeeping.ts";
import { PRIVATE_FILE_MODE } from "./private-file.ts";

const INFIX = "-restore-";
const SUFFIX = /^[0-9a-f-]{36}(-wal|-shm|-journal)?$/;

/** Returns a new name. A closed machine may still be writing its replacement while its successor writes another. */
export function replacementPath(path: string): string {
  return `${path}${INFIX}${randomUUID()}`;
}

/** Deletes what an interrupted restore has left. */
export function removeReplacements(path: string): void {
  const prefix = basename(path) + INFIX;
  for (const name of readdirSync(dirname(path))) {
    if (name.startsWith(prefix) && SUFFIX.test(name.slice(prefix.length))) {
      rmSync(join(dirname(path), name), { force: true });
    }
  }
}

/** Writes the records of a snapshot durably, to a new file. */
export async function writeReplacement(path: string, records: AsyncIterable<unknown>): Promise<void> {
  await using file = await open(path, "wx", PRIVATE_FILE_MODE);
  for await (const record of records) {
    if (!types.isUint8Array(record)) throw new Error("the snapshot was not written by SqliteMachine");
    await file.appendFile(record);
  }
  await file.sync();
}

/** Stores the position in a replacement. Closing its only connection leaves everything durably in the main file. */
export function stampReplacement(path: string, position: string): void {
  using db = new DatabaseSync(path);
  db.exec("PRAGMA checkpoint_fullfsync = ON; BEGIN");
  new Bookkeeping(db).reset(position);
  db.exec("COMMIT; PRAGMA wal_checkpoint(TRUNCATE)");
}

/** Moves a replacement to `path` at once. Its connections must be closed. Resolves when the old file has been freed. */
export function installReplacement(replacement: string, path: string): Promise<void> {
  // Freeing a large file takes long. With a descriptor open, that happens when it is closed, outside the event loop.
  // Windows cannot replace an open file.
  if (process.platform === "win32") return Promise.resolve(replaceFile(replacement, path));
  const old = openSync(path, "r");
  try {
    replaceFile(replacement, path);
  } catch (error) {
    closeSync(old);
    throw error;
  }
  return promisify(close)(old);
}

export async function hashOf(chunks: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of chunks) hash.update(chunk);
  return hash.digest("hex");
}

function replaceFile(replacement: string, path: string): void {
  // The write-ahead log remains if another process is reading. It must not meet the new file, and the old file is
  // incomplete without it. After a crash in between, there is no database, and the node restores it again.
  if (existsSync(`${path}-wal`)) {
    rmSync(path);
    syncDirectory(path);
    rmSync(`${path}-wal`, { force: true });
    rmSync(`${path}-shm`, { force: true });
  }
  syncDirectory(path);
  renameSync(replacement, path);
  // Otherwise a power failure could leave the old file with the write-ahead log of the new one.
  syncDirectory(path);
}

function syncDirectory(path: string): void {
  // Windows cannot open a directory.
  if (process.platform === "win32") return;
  const descriptor = openSync(dirname(path), "r");
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
