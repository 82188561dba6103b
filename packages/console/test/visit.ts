import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { openBrowser } from "./browser.ts";
import { MockServer } from "./mock/server.ts";

/** Tests wait for conditions. This timeout only stops a test that hangs. */
export const TIMEOUT_MS = 120_000;

export interface Visit {
  readonly page: Page;
  readonly mock: MockServer;
  /** Navigates to another view, as if the address were typed. */
  readonly go: (hash: string) => Promise<void>;
}

interface Wanted extends BrowserContextOptions {
  /** Runs before the page loads. */
  readonly prepare?: (mock: MockServer) => void;
}

/** Returns a function that opens the page with a separate mock cluster and browser session for each test. */
export function browserSessions(): (hash: string, wanted?: Wanted) => Promise<Visit> {
  let browser: Browser;
  beforeAll(async () => {
    browser = await openBrowser();
  });
  afterAll(() => browser?.close());
  return async (hash, { prepare, ...options } = {}) => {
    const mock = await MockServer.open();
    prepare?.(mock);
    const context = await browser.newContext({ timezoneId: "Europe/Lisbon", ...options });
    context.setDefaultTimeout(TIMEOUT_MS);
    const page = await context.newPage();
    const errors: string[] = [];
    page.on("pageerror", (error) => errors.push(error.message));
    onTestFinished(async () => {
      await context.close();
      mock.close();
      expect(errors, "errors in the page").toEqual([]);
    });
    await page.goto(mock.url + hash);
    const go = async (next: string) => {
      await page.evaluate((address) => {
        location.hash = address;
      }, next);
    };
    return { page, mock, go };
  };
}

export function heading(page: Page, name: string | RegExp) {
  return page.getByRole("heading", { name, exact: typeof name === "string" });
}
