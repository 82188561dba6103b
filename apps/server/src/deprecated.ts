/**
 * Released names that have been replaced, and the code that keeps them working. The deprecated members of the public
 * types are declared in `embedded/types.ts`, beside their replacements.
 */
import { formatValue, invalid } from "./embedded/controls/control-error.ts";
import type { NextRequests, StorageOptions } from "./embedded/types.ts";

/** Options of `startNode()` and `startCluster()` that are accepted, but not suggested in error messages. */
export const DEPRECATED_OPTIONS = { dataFolder: true } as const;

/**
 * Returns `dataDir` or its deprecated alias.
 *
 * @throws ControlError if both are set and differ.
 */
export function dataDirOf({ dataFolder, dataDir = dataFolder }: StorageOptions): string | undefined {
  if (dataFolder === undefined || dataFolder === dataDir) return dataDir;
  throw invalid(
    `dataDir is ${formatValue(dataDir)} but its alias dataFolder is ${formatValue(dataFolder)}; remove dataFolder`,
  );
}

/** The deprecated methods of the test controls. */
export abstract class DeprecatedControls {
  abstract dropNextResponse(api: string, which?: NextRequests): void;

  /** @deprecated Use `dropNextResponse`. */
  loseNextAnswer(api: string, which?: NextRequests): void {
    this.dropNextResponse(api, which);
  }
}

/** Maps each deprecated route under `/test/` to its replacement. */
export const DEPRECATED_ROUTES: ReadonlyMap<string, string> = new Map([["loseNextAnswer", "dropNextResponse"]]);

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
