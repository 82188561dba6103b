/**
 * Another user than that of the nodes may announce a hold or a range of schema ids in their backup, for example root
 * with `chronik restore`. If the nodes could not list or delete what it creates, their sweeps would stop.
 */
import * as fs from "node:fs";
import { dirname } from "node:path";
import { storeError } from "./driver.ts";

const { O_DIRECTORY, O_NOFOLLOW, O_RDONLY, S_IRWXG, S_IRWXO } = fs.constants;

/**
 * Gives a directory of this user to the owner of its parent. If that is not permitted, and its mode does not give that
 * owner access either, this throws, and removes the directory if it is empty.
 */
export function handOverDirectory(path: string): void {
  const parent = fs.statSync(dirname(path));
  // Root needs no access, and typically owns only the mount point that the nodes use.
  if (parent.uid === 0 || !isOtherUser(parent.uid)) return;
  // The owner of the parent must not be able to get another directory by means of a link.
  const fd = fs.openSync(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW);
  try {
    const { uid, gid, mode } = fs.fstatSync(fd);
    if (uid === parent.uid || isOtherUser(uid) || changeOwner(fd, parent)) return;
    const access = gid === parent.gid ? S_IRWXG : S_IRWXO;
    if ((mode & access) === access) return;
  } finally {
    fs.closeSync(fd);
  }
  if (fs.readdirSync(path).length === 0) fs.rmdirSync(path);
  const advice = `run this as user ${parent.uid} or as root, or create that directory with write access for both users`;
  throw storeError(`the owner of the backup could not delete files in ${path}; ${advice}`, true);
}

/** Gives an open file to the owner of a directory if that is permitted. The nodes can delete it either way. */
export function handOverFile(fd: number, directory: string): void {
  const owner = fs.statSync(directory);
  if (isOtherUser(owner.uid)) changeOwner(fd, owner);
}

/** Returns false on Windows, which has no user ids. */
function isOtherUser(uid: number): boolean {
  return uid !== (process.geteuid?.() ?? uid);
}

/** Returns whether it is permitted. */
function changeOwner(fd: number, { uid, gid }: fs.Stats): boolean {
  try {
    fs.fchownSync(fd, uid, gid);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EPERM") return false;
    throw error;
  }
}
