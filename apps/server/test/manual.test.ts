/** @module-tag repository */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { Commands } from "./manual/commands.ts";
import { unknownConfigurations } from "./manual/configurations.ts";
import { brokenLinks } from "./manual/links.ts";
import { inlineCode, type Page } from "./manual/markdown.ts";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const commands = new Commands(ROOT);

function problemsOf(page: Page): string[] {
  // The other packages know no configurations: their pages name members of objects.
  const isLibraryPage = page.path.startsWith("packages");
  const configurations = isLibraryPage ? [] : unknownConfigurations(page);
  return [...brokenLinks(page, ROOT), ...commands.unknownOn(page), ...configurations];
}

/** The README of the repository, each package, deploy/ and tools/, and the manual. */
function pages(): string[] {
  const packages = ["apps", "packages"].flatMap((group) =>
    readdirSync(join(ROOT, group)).map((name) => join(group, name)),
  );
  const readmes = ["", "deploy", "tools", ...packages]
    .map((directory) => join(directory, "README.md"))
    .filter((path) => existsSync(join(ROOT, path)));
  const manual = readdirSync(join(ROOT, "docs"), { recursive: true, encoding: "utf8" });
  const isPage = (path: string) => path.endsWith(".md");
  return [...readmes, ...manual.filter(isPage).map((path) => join("docs", path))];
}

describe("the manual", () => {
  it.each(pages())("%s refers only to existing links, commands, flags and settings", (path) => {
    expect(problemsOf({ path, text: readFileSync(join(ROOT, path), "utf8") })).toEqual([]);
  });

  it("has contributor recipes that refer only to existing files", () => {
    const path = "docs/internals/recipes.md";
    const code = inlineCode({ path, text: readFileSync(join(ROOT, path), "utf8") });
    const files = code.filter((text) => /^[\w-]+\/[\w./-]+\.(ts|mjs|md|proto)$/.test(text));
    const directories = ["", "packages/broker", "packages/broker/src"];
    expect(files.length).toBeGreaterThan(15);
    expect(files.filter((file) => !directories.some((directory) => existsSync(join(ROOT, directory, file))))).toEqual(
      [],
    );
  });

  it.each([
    ["[a page](gone.md)", "there is no docs/gone.md"],
    ["[a place](reference/limits.md#gone)", "docs/reference/limits.md has no heading for #gone"],
    ["[an API](reference/api.md#gone/queue)", "there is no API page for gone"],
    ["[a private API](reference/api.md#testkit)", "there is no API page for testkit"],
    ["`npm run gone`", "there is no npm run gone"],
    ["`npm run sim -- --gone 1`", "npm run sim does not know --gone"],
    ["`npm run verify gone`", "there is no npm run verify gone"],
    ["`npm run verify build`", "there is no npm run verify build"],
    ["`npm run wal:crash`", "there is no npm run wal:crash"],
    ["`node site/main.ts gone`", "node site/main.ts does not know gone"],
    ["`npm run verify wal:crash -- --gone`", "npm run verify wal:crash does not know --gone"],
    ["`npm run chaos -- gone`", "npm run chaos does not know gone"],
    ["`npm run bench -- gone`", "there is no benchmark gone"],
    ["`chronik gone`", "chronik has no command gone"],
    ["`chronik topics list\\|gone`", "topics has no command list|gone"],
    ["```sh\necho x | chronik produce orders \\\n  --gone\n```", "chronik produce does not know --gone"],
    ["`--gone`", "no command has --gone"],
    ["`retention.gone=1`", "there is no configuration retention.gone"],
    ["```\nchronik start --override retention.gone=1\n```", "there is no configuration retention.gone"],
  ])("may not have %s", (text, problem) => {
    expect(problemsOf({ path: "docs/page.md", text })).toEqual([problem]);
  });
});
