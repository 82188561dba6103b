import { checkName } from "./checks.ts";

/** Accepts `dataDir` instead of `dataFolder`. If both are set, `dataDir` takes precedence. */
export type WithDataDir<Options> = Options | (Omit<Options, "dataFolder"> & { readonly dataDir: string });

/** Returns the data directory under either of its names. */
export function dataDirOf(options: { readonly dataDir?: string; readonly dataFolder?: string }): string {
  const dataDir = options.dataDir ?? options.dataFolder;
  if (dataDir === undefined) throw new TypeError("the option dataDir is missing: set it to the path of a directory");
  // An empty path, as from an unset shell variable, would mean the working directory or the root.
  checkName(dataDir, "dataDir");
  return dataDir;
}
