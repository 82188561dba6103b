import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const read = (path: string) => readFileSync(join(import.meta.dirname, path), "utf8");

function sourcesIn(directory: string): string[] {
  return readdirSync(join(import.meta.dirname, directory), { withFileTypes: true }).flatMap((entry) => {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : sourcesIn(path);
    return /\.(ts|mjs)$/.test(path) ? [read(path)] : [];
  });
}

test("every dependency is imported or run by a tool", () => {
  const sources = sourcesIn(".").join("\n");
  const isUsed = (name: string) => new RegExp(`(from "|import\\("|tools/node_modules/)${name}["/]`).test(sources);
  expect(Object.keys(JSON.parse(read("package.json")).devDependencies).filter((name) => !isUsed(name))).toEqual([]);
});
