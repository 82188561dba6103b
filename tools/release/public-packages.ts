// Finds the published packages.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";

type Strings = Readonly<Record<string, string>>;

/** The members of a `package.json` that the tools read. */
export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly description: string;
  readonly private?: boolean;
  readonly bin?: Strings;
  readonly exports: Readonly<Record<string, { readonly source: string; readonly require?: unknown }>>;
  readonly scripts?: Strings;
  readonly dependencies?: Strings;
  readonly devDependencies?: Strings;
  readonly publishConfig?: { readonly exports?: object };
  readonly "size-limit"?: unknown;
}

export function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
}

/** Returns the directories of all packages, including the private ones. */
export function allPackages(repository = root): string[] {
  return ["packages", "apps"].flatMap((group) =>
    readdirSync(join(repository, group)).map((name) => join(repository, group, name)),
  );
}

/** Returns the directories of the published packages. */
export function publicPackages(): string[] {
  return allPackages().filter((directory) => !readManifest(directory).private);
}
