import { DatabaseSync } from "node:sqlite";
import { createPrivateFile } from "./private-file.ts";

const SQLITE_BUSY = 5;

/**
 * Keeps other machines, in this process or another, away from a database. The lock is a transaction on an empty
 * database next to it, so it survives the replacement of the file, and ends with the process.
 */
export function lockDatabase(path: string): Disposable {
  createPrivateFile(`${path}-lock`);
  const lock = new DatabaseSync(`${path}-lock`);
  try {
    lock.exec("PRAGMA journal_mode = MEMORY; BEGIN EXCLUSIVE");
    return lock;
  } catch (cause) {
    lock.close();
    if ((cause as { errcode?: number }).errcode !== SQLITE_BUSY) throw cause;
    throw new Error("another SqliteMachine has it open; close that one, or give each node its own file", { cause });
  }
}
