/** @module-tag repository */

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, it } from "vitest";

const ROOT = fileURLToPath(new URL("../../../../", import.meta.url));
/** The index sections whose pages describe procedures. Each such page names its tests in a "tested by" comment. */
const PROCEDURE_SECTIONS = ["Routine tasks", "Change a cluster", "Recover from failures"];

function readPage(name: string): string {
  return readFileSync(join(ROOT, "docs/operations", name), "utf8");
}

function procedurePages(): string[] {
  return readPage("README.md")
    .split(/^## /m)
    .filter((section) => PROCEDURE_SECTIONS.some((heading) => section.startsWith(`${heading}\n`)))
    .flatMap((section) => Array.from(section.matchAll(/\]\(([\w-]+\.md)\)/g), ([, name]) => name!));
}

it("the operations index lists procedures", () => expect(procedurePages().length).toBeGreaterThan(10));

it.each(procedurePages())("%s names existing tests that exercise it", (name) => {
  const comments = readPage(name).matchAll(/^<!-- tested by (.+) -->$/gm);
  const files = Array.from(comments, ([, list]) => list!.split(", ")).flat();
  expect(files).not.toEqual([]);
  expect(files.filter((file) => !existsSync(join(ROOT, file)))).toEqual([]);
});
