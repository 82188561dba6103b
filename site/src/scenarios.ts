// What a reader does on the site. Each scenario starts on the home page.
import assert from "node:assert/strict";
import type { Page, ViewportSize } from "playwright-core";

export interface Visit {
  readonly page: Page;
  readonly url: string;
  readonly screenshot: (name: string) => Promise<void>;
}

export interface Scenario {
  readonly name: string;
  readonly viewport: ViewportSize;
  readonly run: (visit: Visit) => Promise<void>;
}

export const DESKTOP = { width: 1440, height: 900 };
export const PHONE = { width: 375, height: 740 };

export const scenarios: Scenario[] = [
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
      await waitUntilInView(page, section!);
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
 *
 * @param expected The address of the first result.
 */
async function search({ page, url, screenshot }: Visit, query: string, expected: string): Promise<void> {
  await page.getByRole("button", { name: "Search" }).click();
  await page.locator("#localsearch-input").fill(query);
  const first = page.locator(".VPLocalSearchBox a.result").first();
  assert.equal(await first.evaluate((link: HTMLAnchorElement) => link.href), url + expected);
  await screenshot("search");
  await first.click();
  await page.waitForURL(url + expected);
}

async function waitUntilInView(page: Page, id: string): Promise<void> {
  await page.waitForFunction((id) => {
    const top = document.getElementById(id)?.getBoundingClientRect().top;
    return top !== undefined && top >= 0 && top < innerHeight;
  }, id);
}

/** Clicks a link and returns what it downloads. */
async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), page.getByRole("link", { name }).click()]);
  return Buffer.concat(await (await file.createReadStream()).toArray()).toString();
}
