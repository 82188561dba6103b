// Builds the site under a base path and tests it in Chromium.
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { openBrowser } from "./browser.ts";
import { buildSite } from "./build.ts";
import { builtFiles } from "./dead-links.ts";
import { WORK } from "./paths.ts";
import { DESKTOP, PHONE, type Scenario, scenarios, type Visit } from "./scenarios.ts";
import { serveBuild } from "./serve.ts";
import { failOn } from "./site-error.ts";

const PHOTOGRAPHED = /(^index|\/(guarantees|first-cluster|cli\/topics|api\/queue|configuration|clients))\.html$/;

export async function checkSite(port: number): Promise<void> {
  const outDir = join(WORK, "check");
  process.env.SITE_URL = "http://127.0.0.1/base/path";
  await buildSite(outDir);
  const pages = builtFiles(outDir).filter((file) => file.endsWith(".html"));
  const failed: string[] = [];
  const server = await serveBuild(outDir, port);
  let browser: Browser | undefined;
  try {
    browser = await openBrowser();
    const url = server.resolvedUrls!.local[0]!;
    const everyPage: Scenario = {
      name: `open ${pages.length} pages`,
      viewport: DESKTOP,
      run: (visit) => openAll(visit, pages),
    };
    for (const scenario of [...scenarios, everyPage]) {
      const found = await runScenario(browser, url, scenario);
      console.log([`${found.length === 0 ? "passed" : "FAILED"}: ${scenario.name}`, ...new Set(found)].join("\n  "));
      if (found.length > 0) failed.push(scenario.name);
    }
  } finally {
    await browser?.close();
    await server.close();
  }
  failOn("The site failed these checks", failed);
}

/** Returns the scenario's failure, and all console errors, failed requests and requests to other hosts. */
async function runScenario(browser: Browser, url: string, { viewport, run }: Scenario): Promise<string[]> {
  const problems: string[] = [];
  const page = await browser.newPage({ viewport, reducedMotion: "reduce" });
  const report = (problem: string) => problems.push(`${page.url()}: ${problem}`);
  page.on("pageerror", (error) => report(error.message));
  page.on("console", (message) => message.type() === "error" && report(message.text()));
  page.on("request", (request) => request.url().startsWith(url) || report(`requested ${request.url()}`));
  page.on("response", (response) => response.status() >= 400 && report(`${response.status()} for ${response.url()}`));
  page.on("requestfailed", (request) => {
    // The browser reports a download as aborted.
    const { errorText } = request.failure()!;
    if (errorText !== "net::ERR_ABORTED") report(`${errorText} for ${request.url()}`);
  });
  try {
    await open(page, url);
    await run({ page, url, screenshot: (name) => screenshot(page, name) });
  } catch (error) {
    problems.push((error as Error).message);
  }
  await page.close();
  return problems;
}

/** Loads each page, and measures it at both widths. */
async function openAll({ page, url }: Visit, files: string[]): Promise<void> {
  const problems: string[] = [];
  const viewports = [PHONE, DESKTOP];
  for (const file of files) {
    await open(page, url + file.replace(/(^|\/)index\.html$/, "$1"));
    for (const viewport of viewports) {
      await page.setViewportSize(viewport);
      const excess = await page.evaluate(() => document.documentElement.scrollWidth - document.body.clientWidth);
      if (excess > 0) problems.push(`${file} is ${excess} px too wide for ${viewport.width} px`);
      for (const text of await page.evaluate(clippedTexts)) {
        problems.push(`${file} clips "${text}" at ${viewport.width} px`);
      }
      if (PHOTOGRAPHED.test(file)) await screenshot(page, file.replace(".html", "").replaceAll("/", "-"));
    }
    // The next page starts at the current width, which saves a layout.
    viewports.reverse();
  }
  failOn("some pages are wrong", problems);
}

/** Runs in the browser. Returns the start of each element whose text is cut off or needs sideways scrolling. */
function clippedTexts(): string[] {
  return [...document.querySelectorAll(":is(#VPContent, .VPSidebar) *")]
    .filter((element) => element.clientWidth > 1 && element.scrollWidth > element.clientWidth + 1)
    .filter((element) => getComputedStyle(element).overflowX !== "visible")
    .map((element) => element.textContent.trim().slice(0, 60));
}

/** Opens a page and waits until it is interactive. */
async function open(page: Page, url: string): Promise<void> {
  await page.goto(url);
  await page.waitForFunction(() => "__vue_app__" in document.querySelector("#app")!);
}

/** Saves a light and a dark screenshot if SCREENSHOTS is set. */
async function screenshot(page: Page, name: string): Promise<void> {
  if (!process.env.SCREENSHOTS) return;
  for (const colorScheme of ["dark", "light"] as const) {
    await page.emulateMedia({ colorScheme });
    await page.waitForFunction((dark) => document.documentElement.matches(".dark") === dark, colorScheme === "dark");
    const path = join(process.env.SCREENSHOTS, `${name}-${page.viewportSize()!.width}-${colorScheme}.png`);
    await page.screenshot({ path, fullPage: name === "index", animations: "disabled" });
  }
}
