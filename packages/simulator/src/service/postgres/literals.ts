/** Formats JavaScript values for PostgreSQL. */

export function literal(text: string): string {
  return `E'${text.replace(/['\\]/g, "$&$&")}'`;
}

export function arrayLiteral(value: unknown): string {
  if (Array.isArray(value)) return `{${value.map(arrayLiteral)}}`;
  return value === null || value === undefined ? "NULL" : `"${String(value).replace(/["\\]/g, "\\$&")}"`;
}

/** Formats a `Date` in local time, in which a `timestamp` column is also read. */
export function localTimestamp(value: unknown): string {
  if (typeof value === "string") return value;
  const date = new Date(value as Date);
  return new Date(date.getTime() - date.getTimezoneOffset() * 60_000).toISOString().slice(0, -1);
}
