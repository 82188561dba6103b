/** @module-tag repository */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { INSTALL_FROM_CLONE, installingFromNpm, pagesInstallingFromClone, trackedPages } from "./install-source.ts";

const ROOT = join(import.meta.dirname, "../..");
const PAGES = trackedPages(ROOT);
const read = (path: string) => readFileSync(join(ROOT, path), "utf8");

test("the switch replaces the command, and removes only the paragraph that explains it", () => {
  const page = (command: string, note: string) =>
    `1. Install it:\n\n   \`\`\`sh\n   ${command} -g @chronik/server\n   \`\`\`\n\n${note}2. Start it.\n`;
  const note = "   Chronik is not on npm yet, so this\n   installs it from your clone.\n\n";
  expect(installingFromNpm(page(INSTALL_FROM_CLONE, note))).toBe(page("npm install", ""));
});

test("either all pages install from a clone, or none does", () => {
  const fromNpm = PAGES.filter((path) => /\bnpm (install|i) [^`\n]*(?<!")@chronik\//.test(read(path)));
  const fromClone = pagesInstallingFromClone(ROOT);
  expect(fromNpm.length + fromClone.length).toBeGreaterThan(20);
  expect(fromClone.length === 0 ? [] : fromNpm).toEqual([]);
});

test("only the README says that Chronik is not on npm, and nothing of that survives the switch", () => {
  const explaining = PAGES.filter((path) => read(path).includes("Chronik is not on npm yet"));
  expect(explaining).toEqual(pagesInstallingFromClone(ROOT).length > 0 ? ["README.md"] : []);
  const remains = /not\s+(yet\s+on\s+npm|on\s+npm\s+yet)|path\/to\/chronik\/scripts/;
  const others = PAGES.filter((path) => path !== "docs/internals/releasing.md");
  expect(others.filter((path) => remains.test(installingFromNpm(read(path))))).toEqual([]);
});

// If the package is missing, npx downloads whatever has the command's name in the registry.
test("a page installs Chronik before it runs one of its commands with npx", () => {
  const offenders = PAGES.filter((path) => {
    const [before, after] = installingFromNpm(read(path)).split("npx chronik");
    return after !== undefined && !/npm install .*@chronik\//.test(before!);
  });
  expect(offenders).toEqual([]);
});
