/** Access to the data directory of a stopped node, for the commands that change it. */
import { statSync } from "node:fs";
import { join } from "node:path";
import { isUsedDirectory, META_FILE, type MetaProperties } from "@chronik/broker/internal";
import { note } from "@chronik/cli";
import { ServerError, UsageError } from "@chronik/common";
import { DirectoryLock } from "../../data-dir/directory-lock.ts";
import { readMetaProperties } from "../../data-dir/meta-properties.ts";
import { restrictDataDir } from "../../data-dir/modes.ts";

/** @throws UsageError if the directory is not a data directory. */
export function requireMeta(directory: string): MetaProperties {
  const meta = readMetaProperties(directory);
  if (meta !== null) return meta;
  if (isUsedDirectory(directory)) {
    throw new UsageError(`${directory} has lost its ${META_FILE}; start the node, which writes that file again`);
  }
  throw new UsageError(`${directory} is not a data directory: ${META_FILE} is missing`);
}

/**
 * Locks a data directory, and closes it to other users. If it is in use, throws the command's own error, ending with
 * `advice`.
 */
export async function lockDirectory(
  directory: string,
  Rejection: new (message: string, options?: ErrorOptions) => Error,
  advice: string,
): Promise<DirectoryLock> {
  const owner = statSync(join(directory, META_FILE), { throwIfNoEntry: false })?.uid ?? 0;
  if (process.geteuid?.() === 0 && owner !== 0) {
    throw new Rejection(
      `the files in ${directory} belong to user ${owner}, who could not read those that root writes; run this ` +
        `command as that user, for example with sudo -u '#${owner}'`,
    );
  }
  restrictDataDir(directory, note);
  try {
    return await DirectoryLock.acquire(directory);
  } catch (cause) {
    if (!(cause instanceof ServerError && cause.code === "FOLDER_IN_USE")) throw cause;
    throw new Rejection(`${directory} is in use by a running node or by another chronik command; ${advice}`, { cause });
  }
}
