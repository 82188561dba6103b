import { join } from "node:path";
import { run } from "../../scripts/bootstrap.mjs";
import { readManifest } from "./public-packages.ts";

/**
 * Packs a built package, and returns the path of its file. The name has no version, so that a project's reference to
 * the file stays valid after an upgrade.
 */
export function packPackage(directory: string, destination: string): string {
  const file = join(destination, `chronik-${readManifest(directory).name.split("/")[1]}.tgz`);
  run("pnpm", ["pack", "--out", file], { cwd: directory, stdio: ["ignore", "ignore", "inherit"] });
  return file;
}
