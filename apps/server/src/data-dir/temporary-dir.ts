import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeClock } from "@chronik/common";
import { livenessOf, ownIdentity, type ProcessIdentity } from "./process-identity.ts";

const OWNER_FILE = "owner.json";
/** A directory that has had no owner file for this long was abandoned during creation. */
const UNOWNED_MS_MAX = 60_000;

/** A directory for data that is not needed after the process exits. */
export interface TemporaryDir {
  /** An absolute path. */
  readonly path: string;
  remove(): void;
}

/** The temporary directories of this process. */
const kept = new Set<string>();
const removeKept = () => {
  kept.forEach(remove);
  kept.clear();
};

/**
 * Creates a temporary directory that is deleted at exit, and deletes those left by killed processes.
 *
 * @param prefix The name prefix of the new directory and of the leftovers to delete.
 */
export function makeTemporaryDir(parent = tmpdir(), prefix = "chronik-data-"): TemporaryDir {
  const own = ownIdentity();
  for (const name of readdirSync(parent)) {
    if (name.startsWith(prefix) && isLeftOver(join(parent, name), own)) remove(join(parent, name));
  }
  const path = mkdtempSync(join(parent, prefix));
  writeFileSync(join(path, OWNER_FILE), JSON.stringify(own));
  if (!process.listeners("exit").includes(removeKept)) process.once("exit", removeKept);
  kept.add(path);
  return { path, remove: () => forget(path) };
}

function forget(path: string): void {
  remove(path);
  kept.delete(path);
  if (kept.size === 0) process.off("exit", removeKept);
}

function isLeftOver(directory: string, own: ProcessIdentity): boolean {
  try {
    const { uid, mtimeMs } = statSync(directory);
    if (uid !== (process.getuid?.() ?? uid)) return false;
    const owner = readOwner(directory);
    if (owner === null) return nodeClock.nowMs() - mtimeMs > UNOWNED_MS_MAX;
    return livenessOf(owner, own) === "dead";
  } catch {
    // Another process is deleting it.
    return false;
  }
}

function readOwner(directory: string): ProcessIdentity | null {
  try {
    return JSON.parse(readFileSync(join(directory, OWNER_FILE), "utf8")) as ProcessIdentity;
  } catch {
    return null;
  }
}

/** Only warns of an error, because the next process that creates a temporary directory tries again. */
function remove(directory: string): void {
  try {
    rmSync(directory, { recursive: true, force: true });
  } catch (error) {
    process.emitWarning(`cannot delete the temporary directory ${directory}: ${(error as Error).message}`);
  }
}
