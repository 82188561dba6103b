// What a reader does on the site. Each scenario starts on the home page.
import assert from "node:assert/strict";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {{ page: Page, url: string, screenshot: (name: string) => Promise<void> }} Visit
 */

export const DESKTOP = { width: 1440, height: 900 };
export const PHONE = { width: 375, height: 740 };

/** @type {{ name: string, viewport: { width: number, height: number }, run: (visit: Visit) => Promise<void> }[]} */
export const scenarios = [
  {
    name: "navigate with the top bar, the sidebar and the outline",
    viewport: DESKTOP,
    async run({ page, url }) {
      await page.locator(".VPNavBarMenu").getByRole("link", { name: "Operations" }).click();
      await page.waitForURL(`${url}operations/`);
      const guide = page.locator('a[href$="/operations/backup-and-restore.html"]');
      const group = page.locator(".VPSidebarItem.level-1", { has: guide });
      await group.locator(".caret").click();
      await group.locator(guide).click();
      await page.getByRole("heading", { level: 1, name: "Back up" }).waitFor();
      const section = await page.locator(".vp-doc h2").last().getAttribute("id");
      await page.locator(`.VPDocAsideOutline a[href="#${section}"]`).click();
      await waitUntilInView(page, section);
    },
  },
  {
    name: "navigate with the menus of a phone",
    viewport: PHONE,
    async run({ page, url, screenshot }) {
      await page.getByRole("button", { name: "mobile navigation" }).click();
      await screenshot("menu");
      await page.locator(".VPNavScreen").getByRole("link", { name: "Reference" }).click();
      await page.getByRole("button", { name: "Menu" }).click();
      await screenshot("sidebar");
      await page.locator('.VPSidebar a[href$="/reference/configuration.html"]').click();
      await page.waitForURL(`${url}reference/configuration.html`);
    },
  },
  {
    name: "search for a setting",
    viewport: DESKTOP,
    async run(visit) {
      await search(visit, "log.retention.ms", "reference/configuration.html#log.retention.ms");
      await waitUntilInView(visit.page, "log.retention.ms");
      await visit.screenshot("setting");
    },
  },
  {
    name: "search for a guide",
    viewport: PHONE,
    run: (visit) => search(visit, "add a node", "operations/add-a-node.html#add-a-node"),
  },
  {
    name: "switch to the dark theme",
    viewport: DESKTOP,
    async run({ page }) {
      await page.locator(".VPNavBarAppearance").getByRole("switch").click();
      await page.reload();
      await page.locator("html.dark").waitFor();
    },
  },
  {
    name: "download a deployment file and an example",
    viewport: DESKTOP,
    async run({ page, url }) {
      await page.goto(`${url}deploy/`);
      await page.locator('.vp-doc a[href$="/deploy/Dockerfile.html"]').last().click();
      assert.match(await download(page, "Download this file"), /^FROM /m);
      await page.goto(`${url}examples/vitest/`);
      assert.notEqual(await download(page, "vitest.tar.gz"), "");
    },
  },
];

/**
 * Searches, and opens the first result.
 * @param {Visit} visit
 * @param {string} query
 * @param {string} expected The address of the first result.
 */
async function search({ page, url, screenshot }, query, expected) {
  await page.getByRole("button", { name: "Search" }).click();
  await page.locator("#localsearch-input").fill(query);
  const first = page.locator(".VPLocalSearchBox a.result").first();
  assert.equal(await first.evaluate((link) => link.href), url + expected);
  await screenshot("search");
  await first.click();
  await page.waitForURL(url + expected);
}

/**
 * @param {Page} page
 * @param {string} id
 */
function waitUntilInView(page, id) {
  return page.waitForFunction((id) => {
    const top = document.getElementById(id)?.getBoundingClientRect().top;
    return top >= 0 && top < innerHeight;
  }, id);
}

/**
 * Clicks a link and returns what it downloads.
 * @param {Page} page
 * @param {string} name
 */
async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
  return Buffer.concat(await (await file.createReadStream()).toArray()).toString();
}
