// Builds the site under a base path and tests it in Chromium.
import { join } from "node:path";
import { openBrowser } from "./browser.mjs";
import { buildSite } from "./build.mjs";
import { builtFiles } from "./dead-links.mjs";
import { WORK } from "./paths.mjs";
import { DESKTOP, PHONE, scenarios } from "./scenarios.mjs";
import { serveBuild } from "./serve.mjs";
import { failOn } from "./site-error.mjs";

const PHOTOGRAPHED = /(^index|\/(guarantees|first-cluster|cli\/topics|api\/queue|configuration|clients))\.html$/;

/** @param {number} port */
export async function checkSite(port) {
  const outDir = join(WORK, "check");
  process.env.SITE_URL = "http://127.0.0.1/base/path";
  await buildSite(outDir);
  const pages = builtFiles(outDir).filter((file) => file.endsWith(".html"));
  const failed = [];
  const server = await serveBuild(outDir, port);
  let browser;
  try {
    browser = await openBrowser();
    const [url] = server.resolvedUrls.local;
    const everyPage = { name: `open ${pages.length} pages`, viewport: DESKTOP, run: (visit) => openAll(visit, pages) };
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

/**
 * Returns the scenario's failure, and all console errors, failed requests and requests to other hosts.
 * @param {import("playwright-core").Browser} browser
 * @param {string} url
 * @param {(typeof scenarios)[number]} scenario
 */
async function runScenario(browser, url, { viewport, run }) {
  const problems = [];
  const page = await browser.newPage({ viewport, reducedMotion: "reduce" });
  const report = (problem) => problems.push(`${page.url()}: ${problem}`);
  page.on("pageerror", (error) => report(error.message));
  page.on("console", (message) => message.type() === "error" && report(message.text()));
  page.on("request", (request) => request.url().startsWith(url) || report(`requested ${request.url()}`));
  page.on("response", (response) => response.status() >= 400 && report(`${response.status()} for ${response.url()}`));
  page.on("requestfailed", (request) => {
    // The browser reports a download as aborted.
    const { errorText } = request.failure();
    if (errorText !== "net::ERR_ABORTED") report(`${errorText} for ${request.url()}`);
  });
  try {
    await open(page, url);
    await run({ page, url, screenshot: (name) => screenshot(page, name) });
  } catch (error) {
    problems.push(error.message);
  }
  await page.close();
  return problems;
}

/**
 * Loads each page, and measures it at both widths.
 * @param {import("./scenarios.mjs").Visit} visit
 * @param {string[]} files
 */
async function openAll({ page, url }, files) {
  const problems = [];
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
function clippedTexts() {
  return [...document.querySelectorAll(":is(#VPContent, .VPSidebar) *")]
    .filter((element) => element.clientWidth > 1 && element.scrollWidth > element.clientWidth + 1)
    .filter((element) => getComputedStyle(element).overflowX !== "visible")
    .map((element) => element.textContent.trim().slice(0, 60));
}

/**
 * Opens a page and waits until it is interactive.
 * @param {import("playwright-core").Page} page
 * @param {string} url
 */
async function open(page, url) {
  await page.goto(url);
  await page.waitForFunction(() => document.querySelector("#app").__vue_app__ !== undefined);
}

/**
 * Saves a light and a dark screenshot if SCREENSHOTS is set.
 * @param {import("playwright-core").Page} page
 * @param {string} name
 */
async function screenshot(page, name) {
  if (!process.env.SCREENSHOTS) return;
  for (const colorScheme of ["dark", "light"]) {
    await page.emulateMedia({ colorScheme });
    await page.waitForFunction((dark) => document.documentElement.matches(".dark") === dark, colorScheme === "dark");
    const path = join(process.env.SCREENSHOTS, `${name}-${page.viewportSize().width}-${colorScheme}.png`);
    await page.screenshot({ path, fullPage: name === "index", animations: "disabled" });
  }
}
