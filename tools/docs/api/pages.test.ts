/**
 * @module-tag long
 * @module-tag repository
 */

// The site generates the API pages, and checks their links. `-t @chronik/queue` limits this test to one package.
import { readFileSync } from "node:fs";
import { basename, dirname, relative } from "node:path";
import { expect, it } from "vitest";
import { Commands } from "../../../apps/server/test/manual/commands.ts";
import { unknownConfigurations } from "../../../apps/server/test/manual/configurations.ts";
import { root } from "../../../scripts/bootstrap.mjs";
import { PACKAGES, PAGES_DIRECTORY } from "./packages.ts";
import { renderPage } from "./page.ts";

const commands = new Commands(root);

for (const package_ of PACKAGES) {
  it(`the doc comments of ${package_.name} cover every export, and refer only to what exists`, async () => {
    const { text, problems } = await renderPage(package_);
    const page = { path: relative(root, package_.page), text };
    // In the other packages, a name with dots is a member of an object.
    const configurations = package_.name === "@chronik/server" ? unknownConfigurations(page) : [];
    expect([...problems, ...commands.unknownOn(page), ...configurations]).toEqual([]);
  });
}

it.each(PACKAGES)("the index links to the README of $name, from which the site finds its page", (package_) => {
  const path = relative(dirname(PAGES_DIRECTORY), package_.directory).replaceAll("\\", "/");
  expect(readFileSync(`${PAGES_DIRECTORY}.md`, "utf8")).toContain(`](${path}/README.md)`);
  expect(basename(package_.page, ".md")).toBe(basename(package_.directory));
});
