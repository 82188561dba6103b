import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { problemsOf } from "./axe.ts";
import { browserSessions } from "./visit.ts";

const visit = browserSessions();
const DOWNLOAD_MAX = 60_000;

const VIEWS = [
  ["#/", "All partitions are in sync"],
  ["#/topics", "orders"],
  ["#/topics/orders", "5:399"],
  ["#/topics/odd?record=0:2", "Showing the beginning"],
  ["#/topics/ledger?aborted=1", "held back"],
  ["#/topics/wide/partitions", "in sync"],
  ["#/topics/orders/settings", "retention.ms"],
  ["#/groups", "billing"],
  ["#/groups/billing", "billing-2"],
  ["#/settings", "setting.number.7"],
  ["#/timeline", "Node 3 is stopping."],
  ["#/topics/gone", "There is no topic gone."],
] as const;

for (const colorScheme of ["light", "dark"] as const) {
  test(`each view passes the accessibility checks (${colorScheme})`, async () => {
    const { page, go } = await visit("#/", { colorScheme });
    for (const [address, words] of VIEWS) {
      await go(address);
      await page.locator("main").getByText(words).first().waitFor();
      expect(await problemsOf(page), address).toEqual([]);
    }
    await go("#/topics/orders");
    await page.getByRole("button", { name: "Produce a record" }).click();
    expect(await problemsOf(page), "dialog").toEqual([]);
  });
}

test("each view fits a narrow screen", async () => {
  const { page, go } = await visit("#/", { viewport: { width: 360, height: 740 } });
  for (const [address, words] of VIEWS) {
    await go(address);
    await page.locator("main").getByText(words).first().waitFor();
    expect(await page.evaluate(() => document.documentElement.scrollWidth), address).toBe(360);
  }
});

test("nothing animates with reduced motion", async () => {
  const { page, go } = await visit("#/", { reducedMotion: "reduce" });
  for (const [address, words] of VIEWS) {
    await go(address);
    await page.locator("main").getByText(words).first().waitFor();
    const durations = await page.evaluate(() =>
      document.getAnimations().map((one) => one.effect?.getComputedTiming().duration ?? 0),
    );
    expect(
      durations.filter((duration) => duration !== 0),
      address,
    ).toEqual([]);
  }
});

test("keyboard navigation moves the focus to the top of the new view", async () => {
  const { page } = await visit("#/");
  await page.getByRole("link", { name: "Topics" }).focus();
  await page.keyboard.press("Enter");
  await expect.poll(() => page.evaluate(() => document.activeElement?.id)).toBe("main");
  await page.keyboard.press("Tab");
  expect(await page.evaluate(() => document.activeElement?.getAttribute("type"))).toBe("search");
});

test("the page is a small download", async () => {
  const directory = fileURLToPath(new URL("../../../apps/server/dist/console/", import.meta.url));
  const files = await Promise.all(
    ["index.html", "console.js", "chunk.js", "console.css"].map((name) => readFile(directory + name)),
  );
  const size = files.reduce((total, file) => total + gzipSync(file).length, 0);
  expect(size).toBeLessThan(DOWNLOAD_MAX);
});
