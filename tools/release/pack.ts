// Packs every published package into packed/chronik-<name>.tgz.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";
import { packPackage } from "./pack-package.ts";
import { publicPackages } from "./public-packages.ts";

const destination = join(root, "packed");
rmSync(destination, { recursive: true, force: true });
for (const directory of publicPackages()) console.log(packPackage(directory, destination));
