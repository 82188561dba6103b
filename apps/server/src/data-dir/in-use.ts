import { ServerError } from "@chronik/common";

/** @param owner The holder of the lock, if known. */
export function inUse(directory: string, owner = "another process"): ServerError {
  const message =
    `the data directory ${directory} is in use by ${owner}; stop it, or choose another ` +
    "directory with log.dirs (--data)";
  return new ServerError("FOLDER_IN_USE", message);
}
