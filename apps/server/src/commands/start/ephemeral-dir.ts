import { mkdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ServerError } from "@chronik/common";
import { makeTemporaryDir } from "../../data-dir/temporary-dir.ts";

/**
 * Creates a data directory that is removed on exit. Directories left by killed processes are removed first.
 *
 * @param parent For tests. Defaults to the system's temporary directory.
 * @throws ServerError
 */
export function createEphemeralDir(parent = tmpdir()): string {
  try {
    const data = join(makeTemporaryDir(parent, "chronik-ephemeral-").path, "data");
    mkdirSync(data);
    return data;
  } catch (error) {
    const reason = (error as Error).message;
    const message = `cannot create a directory in ${parent} (${reason}); set TMPDIR to another directory`;
    throw new ServerError("FOLDER_NOT_USABLE", message, { cause: error });
  }
}
