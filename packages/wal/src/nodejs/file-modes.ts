/*
 * Keeps other users of the machine out of a directory that someone else may have created.
 *
 * One mode on the directory protects everything in it, whatever its age. If this process may not change that mode, as
 * on a Kubernetes volume, each entry of the directory is closed instead, and new entries are created closed. Nothing
 * below the entries is visited. The umask is left alone, because it belongs to the application.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { systemErrorCode } from "../errors.ts";

const { O_NOFOLLOW, O_NONBLOCK, O_RDONLY, S_IRWXG, S_IRWXO, S_IWGRP, S_IWOTH } = fs.constants;

/** The modes of new files and directories. The umask decides about the group. */
export const FILE_MODE = 0o660;
export const DIRECTORY_MODE = 0o770;

const PERMISSION_BITS = 0o7777;
/** The sticky bit marks a directory that users share, such as /tmp. */
const STICKY = 0o1000;
/** The file belongs to another user, or its file system has no modes or is read-only. */
const CANNOT_CHANGE = new Set(["EPERM", "EACCES", "ENOTSUP", "EOPNOTSUPP", "ENOSYS", "EINVAL", "EROFS"]);

/**
 * Denies other users access to the contents of a directory, which must not have any other purpose.
 *
 * @returns The paths that remain open, because their modes cannot be changed.
 */
export function restrictDirectory(directory: string): string[] {
  const stats = fs.statSync(directory);
  const denied = deniedBits(stats);
  if (denied === 0) return [];
  // If everyone may write to another user's directory, a third user may depend on that. Only root could change it.
  const isShared = (stats.mode & STICKY) !== 0 || ((stats.mode & S_IWOTH) !== 0 && stats.uid !== process.geteuid?.());
  if (!isShared && removeBits(fs.realpathSync(directory), denied)) return [];
  const names = fs.readdirSync(directory).filter((name) => !isAuxiliary(name));
  return restrictEntries(directory, names);
}

/** Like {@link restrictDirectory}, for some entries of a directory that may also have other purposes. */
export function restrictEntries(directory: string, names: readonly string[]): string[] {
  const denied = deniedBits(fs.statSync(directory));
  return denied === 0 ? [] : names.map((name) => join(directory, name)).filter((path) => !removeBits(path, denied));
}

/**
 * A directory that is closed to others has the group that its owner wants. In an open one, the group's permission to
 * read comes from the umask, and the group may be all users, like `staff` on macOS. A group that may write keeps its
 * access, because a node with an arbitrary user id depends on it.
 */
function deniedBits({ mode }: fs.Stats): number {
  if (process.platform === "win32" || (mode & S_IRWXO) === 0) return 0;
  return mode & S_IWGRP ? S_IRWXO : S_IRWXO | S_IRWXG;
}

/** Hidden entries are locks or belong to other programs, except for logs such as `.events-0` and `.kafka-format`. */
function isAuxiliary(name: string): boolean {
  return name === "lost+found" || (name.startsWith(".") && !/-\d+(\.|$)|^\.kafka-format$/.test(name));
}

/** Returns false if others still have access. */
function removeBits(path: string, bits: number): boolean {
  const stats = fs.lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined || !(stats.isFile() || stats.isDirectory()) || (stats.mode & S_IRWXO) === 0) return true;
  let fd: number | undefined;
  try {
    // Another user who may write to the directory could have replaced the entry with a link or a pipe by now.
    fd = fs.openSync(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    fs.fchmodSync(fd, fs.fstatSync(fd).mode & PERMISSION_BITS & ~bits);
    // Some file systems without modes report success.
    return (fs.fstatSync(fd).mode & S_IRWXO) === 0;
  } catch (error) {
    if (CANNOT_CHANGE.has(systemErrorCode(error) ?? "")) return false;
    throw error;
  } finally {
    if (fd !== undefined) fs.closeSync(fd);
  }
}
