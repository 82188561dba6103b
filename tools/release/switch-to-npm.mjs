// Rewrites the pages to install the packages from npm. See docs/internals/releasing.md.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";
import { installingFromNpm, pagesInstallingFromClone } from "./install-source.mjs";

const pages = pagesInstallingFromClone(root);
for (const path of pages) writeFileSync(join(root, path), installingFromNpm(readFileSync(join(root, path), "utf8")));
console.log(pages.length === 0 ? "all pages already install from npm" : `${pages.length} pages now install from npm`);
