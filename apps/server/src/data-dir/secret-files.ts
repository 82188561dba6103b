/** The secrets that a node generates in its data directory if its configuration has none. */
import { randomBytes } from "node:crypto";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { ServerError, systemErrorCode } from "@chronik/common";
import { nodeDisk } from "@chronik/wal/node";
import { asServerError } from "./data-dir.ts";

export const CLUSTER_SECRET_FILE = "cluster-secret";
export const ADMIN_TOKEN_FILE = "admin-token";

export function drawSecret(): string {
  return randomBytes(32).toString("hex");
}

/**
 * Returns null if the file does not exist.
 *
 * @throws ServerError if it is unreadable or corrupt.
 */
export function readSecretFile(path: string): string | null {
  let secret: string;
  try {
    secret = readFileSync(path, "utf8").trim();
  } catch (error) {
    if (systemErrorCode(error) === "ENOENT") return null;
    throw asServerError(error, dirname(path));
  }
  if (/^[!-~]{16,}$/.test(secret)) return secret;
  throw new ServerError(
    "FOLDER_DAMAGED",
    `${path} is corrupt: it must be one word of at least 16 characters; restore it, or delete it to get a new one`,
  );
}

/**
 * Returns the secret in the file. If there is none, first writes a new one, durably and readable only by its owner.
 *
 * @throws ServerError if the file cannot be read or written.
 */
export function ensureSecretFile(path: string): string {
  const stored = readSecretFile(path);
  if (stored !== null) return stored;
  const secret = drawSecret();
  const partial = `${path}.tmp`;
  try {
    // An existing file would keep its mode.
    rmSync(partial, { force: true });
    writeFileSync(partial, `${secret}\n`, { flag: "wx", mode: 0o600, flush: true });
    nodeDisk.rename(partial, path);
    nodeDisk.syncFolderNow(dirname(path));
  } catch (error) {
    throw asServerError(error, dirname(path));
  }
  return secret;
}
