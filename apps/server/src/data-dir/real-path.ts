import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve, sep } from "node:path";

/** Like `realpath`, but the path need not exist: its missing part is appended unchanged. */
export function realPathOf(path: string): string {
  const absolute = resolve(path);
  if (existsSync(absolute)) return realpathSync.native(absolute);
  const parent = dirname(absolute);
  return parent === absolute ? absolute : join(realPathOf(parent), basename(absolute));
}

/** Returns the real path with a trailing separator, so that it is a prefix of exactly the paths within it. */
export function realPrefixOf(path: string): string {
  return join(realPathOf(path), sep);
}
