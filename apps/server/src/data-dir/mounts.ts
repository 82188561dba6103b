/** Keeps new data off the directory under a mount point, where the next mount would hide it. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { resolve } from "node:path";
import { ServerError } from "@chronik/common";
import { realPathOf, realPrefixOf } from "./real-path.ts";

/** Files in the format of fstab(5). */
export interface MountTables {
  readonly configured: string;
  readonly mounted: string;
}

export const SYSTEM_TABLES: MountTables = { configured: "/etc/fstab", mounted: "/proc/self/mounts" };

/**
 * Checks a path to which data is about to be written for the first time. Systems without both tables are not checked.
 *
 * @throws ServerError if the path would be on another file system if all configured ones were mounted.
 */
export function requireMounted(path: string, tables: MountTables = SYSTEM_TABLES): void {
  const mounted = mountPointsIn(tables.mounted);
  if (mounted.length === 0) return;
  const prefix = realPrefixOf(path);
  const isAbove = (point: string): boolean => prefix.startsWith(point.endsWith("/") ? point : `${point}/`);
  // A chroot does not list its root.
  const innermost = Math.max("/".length, ...mounted.filter(isAbove).map(({ length }) => length));
  const missing = mountPointsIn(tables.configured)
    // Resolving the others could block on a network file system that has nothing to do with this path.
    .filter((point) => !mounted.includes(resolve(point)))
    .map(realPathOf)
    .find((point) => isAbove(point) && point.length > innermost);
  if (missing === undefined) return;
  const message =
    `${path} is under the mount point ${missing}, which ${tables.configured} lists but which is not mounted; mount ` +
    "it and try again, or remove that entry";
  throw new ServerError("FOLDER_NOT_USABLE", message);
}

/** Whether two paths exist and are on different file systems. */
export function areOnDifferentDevices(one: string, other: string): boolean {
  return existsSync(one) && existsSync(other) && statSync(one).dev !== statSync(other).dev;
}

/** A mounted file system, or a bind mount of a part of one. */
export interface Mount {
  readonly point: string;
  /** The directory of the file system that appears at the mount point. */
  readonly source: string;
  readonly isReadOnly: boolean;
  /** Such as `ext4` or `tmpfs`. */
  readonly type: string;
}

/** Returns the mounts of this process, from a file in the format of proc_pid_mountinfo(5). */
export function readMounts(table = "/proc/self/mountinfo"): Mount[] {
  const lines = readTable(table).matchAll(/^\d+ \d+ \S+ (\S+) (\S+) (r[ow]).*? - (\S+)/gm);
  return Array.from(lines, ([, source, point, mode, type]) => {
    return { point: unescaped(point!), source: unescaped(source!), isReadOnly: mode === "ro", type: type! };
  });
}

/** Returns the mount that contains an absolute path, which need not exist. */
export function mountOf(path: string, mounts: readonly Mount[]): Mount | undefined {
  const above = mounts.filter(({ point }) => point === "/" || `${path}/`.startsWith(`${point}/`));
  // Of several mounts at one point, the last hides the others.
  return above.sort((a, b) => a.point.length - b.point.length).at(-1);
}

function mountPointsIn(table: string): string[] {
  return Array.from(readTable(table).matchAll(/^[ \t]*[^#\s]\S*[ \t]+(\/\S*)/gm), ([, point]) => unescaped(point!));
}

function readTable(table: string): string {
  try {
    return readFileSync(table, "utf8");
  } catch {
    // The table does not exist on this system, or a sandbox hides it. Neither may prevent a start.
    return "";
  }
}

function unescaped(path: string): string {
  return path.replace(/\\([0-7]{3})/g, (_escape, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
}
