/**
 * @module-tag long
 * @module-tag repository
 */

// The API pages are snapshots of the doc comments. `npm run verify reference -- --update` updates them, and
// `-t @chronik/queue` limits that to one package.
import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect, it } from "vitest";
import { PACKAGES, PAGES_DIRECTORY } from "./packages.ts";
import { renderPage } from "./page.ts";

for (const package_ of PACKAGES) {
  it(`the page of ${package_.name} matches its doc comments, which cover every export`, async () => {
    const { text, problems } = await renderPage(package_);
    await expect.soft(text).toMatchFileSnapshot(package_.page);
    expect(problems).toEqual([]);
  });
}

it("the index links to the page of each published package, and there are no other pages", () => {
  const pages = PACKAGES.map(({ page }) => basename(page)).sort();
  const index = readFileSync(`${PAGES_DIRECTORY}.md`, "utf8");
  expect(pages.filter((page) => !index.includes(`](api/${page})`))).toEqual([]);
  expect(readdirSync(PAGES_DIRECTORY).sort()).toEqual(pages);
});
