// Rewrites the pages to install the packages from npm. See docs/internals/releasing.md.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";
import { installingFromNpm, pagesInstallingFromClone } from "./install-source.ts";

const pages = pagesInstallingFromClone(root);
for (const path of pages) {
  const page = installingFromNpm(readFileSync(join(root, path), "utf8"));
  // The examples depend on files in the clone, and npm keeps such a reference unless the command names a version.
  const withVersions = page.replace(/^npm install .*$/gm, (line) => line.replace(/@chronik\/[\w-]+/g, "$&@latest"));
  writeFileSync(join(root, path), path.startsWith("examples/") ? withVersions : page);
}
console.log(pages.length === 0 ? "all pages already install from npm" : `${pages.length} pages now install from npm`);
