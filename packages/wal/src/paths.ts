/**
 * Returns the directory that contains a path. Backslashes are separators only in a path that does not start
 * with `/`, such as `C:\data`, because POSIX allows them in names.
 */
export function parentOf(path: string): string {
  const trimmed = path.replace(/(?<=[^/])\/+$/, "");
  const separator = Math.max(trimmed.lastIndexOf("/"), path.startsWith("/") ? -1 : trimmed.lastIndexOf("\\"));
  return separator < 0 ? "." : trimmed.slice(0, separator) || "/";
}
