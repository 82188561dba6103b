import { sleep, type Task } from "@chronik/wal/internal";
import { BackupError } from "../error.ts";
import { attempt } from "../task-errors.ts";
import type { Bucket } from "./bucket.ts";

const TRIES = { write: 3, list: 10 };
const RETRY_MS = 200;

/**
 * Writes a small object that others find by listing its directory. Returns the first listing that has it, because a
 * store may list new objects late.
 *
 * @param text Explains the object to an operator who finds it. Nothing reads it.
 */
export function* announce(bucket: Bucket, key: string, text: string): Task<string[]> {
  for (let tries = 1; ; tries++) {
    const error = yield* attempt(bucket.put(key, [new TextEncoder().encode(`${text}\n`)]));
    if (!(error instanceof BackupError)) break;
    if (tries === TRIES.write) throw error;
    yield* sleep(RETRY_MS);
  }
  for (let tries = 1; tries <= TRIES.list; tries++) {
    const keys = yield* bucket.list(key.slice(0, key.lastIndexOf("/") + 1));
    if (keys.includes(key)) return keys;
    yield* sleep(tries * RETRY_MS);
  }
  throw new BackupError("STORE_FAILED", `${bucket.urlOf(key)} was written, but the store does not list it`);
}
