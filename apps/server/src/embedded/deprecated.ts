/**
 * Released names that have been replaced, and the code that keeps them working. The deprecated members of the public
 * types are declared in `types.ts`, beside their replacements.
 */
import { formatValue, invalid } from "./controls/control-error.ts";
import type { NextRequests, StorageOptions } from "./types.ts";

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
