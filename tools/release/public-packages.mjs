// Finds the published packages.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";

export const readManifest = (directory) => JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));

/** Returns the directories of all packages, including the private ones. */
export function allPackages(repository = root) {
  return ["packages", "apps"].flatMap((group) =>
    readdirSync(join(repository, group)).map((name) => join(repository, group, name)),
  );
}

/** Returns the directories of the published packages. */
export function publicPackages() {
  return allPackages().filter((directory) => !readManifest(directory).private);
}
