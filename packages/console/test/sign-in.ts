/** Opens the console of a `SecuredNode` as one of its users. */
import type { Browser, BrowserContextOptions, Locator, Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { WIDE } from "./inspect.ts";
import { CONSOLE_TOKEN, passwordOf } from "./secured-node.ts";
import { TIMEOUT_MS } from "./visit.ts";

export async function visitAs(
  browser: Browser,
  user: string,
  url: string,
  options: BrowserContextOptions = {},
): Promise<Page> {
  const context = await browser.newContext({ viewport: WIDE, ...options });
  context.setDefaultTimeout(TIMEOUT_MS);
  const errors: string[] = [];
  context.on("weberror", (failure) => errors.push(failure.error().message));
  onTestFinished(async () => {
    await context.close();
    expect(errors, "errors in the page").toEqual([]);
  });
  const page = await context.newPage();
  await signIn(page, user, url);
  return page;
}

export async function signIn(page: Page, user: string, url: string): Promise<void> {
  await page.goto(url);
  await page.getByLabel("Token").fill(CONSOLE_TOKEN);
  await page.keyboard.press("Enter");
  await page.getByLabel("Name").fill(user);
  await page.getByLabel("Password").fill(passwordOf(user));
  await page.keyboard.press("Enter");
  await button(page, "Sign out").waitFor();
}

export function button(page: Page, name: string): Locator {
  return page.getByRole("button", { name, exact: true });
}
