/** Released names of JSON fields that have been replaced. Those of the library are in `embedded/deprecated.ts`. */

/** Maps fields of JSON output to their deprecated names. */
const DEPRECATED_FIELDS: ReadonlyMap<string, string> = new Map([
  ["corruption", "damage"],
  ["dataDir", "dataFolder"],
  ["directory", "folder"],
  ["obsoleteCorruption", "idleDamage"],
  ["truncateOffset", "cutOffset"],
  ["valid", "isAccepted"],
]);

/** Returns a copy of a JSON result in which each renamed top-level field also appears under its deprecated name. */
export function withDeprecatedFields(result: object): object {
  const copy: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(result)) {
    copy[name] = value;
    const alias = DEPRECATED_FIELDS.get(name);
    if (alias !== undefined) copy[alias] = value;
  }
  return copy;
}
