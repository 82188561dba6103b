// Packs every published package into packed/chronik-<name>.tgz. The file names have no version, so that the
// installation commands in the docs stay valid.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { root, run } from "../../scripts/bootstrap.mjs";
import { publicPackages, readManifest } from "./public-packages.mjs";

const destination = join(root, "packed");
rmSync(destination, { recursive: true, force: true });
for (const directory of publicPackages()) {
  const file = join(destination, `chronik-${readManifest(directory).name.split("/")[1]}.tgz`);
  run("pnpm", ["pack", "--out", file], { cwd: directory, stdio: ["ignore", "ignore", "inherit"] });
  console.log(file);
}
