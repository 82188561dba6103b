// Writes the API page of each published package for the site: `node tools/docs/api/main.ts <directory>`.
import { mkdirSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { PACKAGES } from "./packages.ts";
import { renderPage } from "./page.ts";

const [directory] = process.argv.slice(2);
if (directory === undefined) {
  console.error("Usage: node tools/docs/api/main.ts <directory>");
  process.exit(2);
}
mkdirSync(directory, { recursive: true });
for (const package_ of PACKAGES) {
  const { text, problems } = await renderPage(package_);
  // pages.test.ts fails on these. The site must still start while a comment is half written.
  for (const problem of problems) console.warn(`${package_.name}: ${problem}`);
  writeFileSync(join(directory, basename(package_.page)), text);
}
