/**
 * Returns the directory that contains an absolute path. Backslashes are separators only in a path that does not start
 * with `/`, such as `C:\data`, because POSIX allows them in names.
 */
export function parentOf(path: string): string {
  const separator = Math.max(path.lastIndexOf("/"), path.startsWith("/") ? -1 : path.lastIndexOf("\\"));
  return path.slice(0, separator) || "/";
}
