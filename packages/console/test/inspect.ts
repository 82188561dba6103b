import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { problemsOf } from "./axe.ts";

export const WIDE = { width: 1200, height: 720 };
const NARROW = { width: 360, height: 740 };

/** Checks the current view for accessibility in both color schemes, and that it fits a narrow screen. */
export async function inspect(page: Page, name: string): Promise<void> {
  const save = async (variant: string) => {
    const directory = process.env.SCREENSHOTS;
    if (directory !== undefined) await page.screenshot({ path: join(directory, `${name}-${variant}.png`) });
  };
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    await save(colorScheme);
    expect(await problemsOf(page), `${name}, ${colorScheme}`).toEqual([]);
  }
  await page.setViewportSize(NARROW);
  await save("narrow");
  const overflows = await page.evaluate(() =>
    [...document.querySelectorAll("html, dialog")].some((each) => each.scrollWidth > each.clientWidth),
  );
  expect(overflows, `${name}, narrow`).toBe(false);
  await page.setViewportSize(WIDE);
}
