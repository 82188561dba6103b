// Checks the links of the built site, including those of the navigation and the home page.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/** @param {string} directory */
export const builtFiles = (directory) =>
  readdirSync(directory, { recursive: true }).map((name) => name.replaceAll("\\", "/"));

/**
 * Returns a message for each link to a missing page, file or anchor.
 * @param {string} directory
 * @param {string} base
 */
export function deadLinks(directory, base) {
  const files = new Set(builtFiles(directory));
  const pages = new Map();
  for (const file of [...files].filter((name) => name.endsWith(".html"))) {
    const html = readFileSync(join(directory, file), "utf8");
    pages.set(file, {
      ids: new Set(valuesOf(html, "id")),
      links: [...valuesOf(html, "href"), ...valuesOf(html, "src")],
    });
  }
  // A dead link in the navigation is on every page, so each is reported once.
  const problems = new Map();
  for (const [page, { links }] of pages) {
    for (const link of links) {
      const url = new URL(link, `site://self${base}${page}`);
      if (url.protocol !== "site:") continue;
      const file = decodeURI(url.pathname.replace(/\/$/, "/index.html").slice(base.length));
      const anchor = decodeURIComponent(url.hash.slice(1));
      let problem;
      if (!url.pathname.startsWith(base) || !files.has(file)) problem = `there is no ${url.pathname}`;
      else if (anchor !== "" && !pages.get(file)?.ids.has(anchor)) problem = `${file} has no heading for #${anchor}`;
      if (problem !== undefined) problems.set(problem, [...new Set([...(problems.get(problem) ?? []), page])]);
    }
  }
  return Array.from(problems, ([problem, from]) => `${from.slice(0, 3).join(", ")}${from[3] ? ", …" : ""}: ${problem}`);
}

/**
 * @param {string} html
 * @param {string} attribute
 */
function valuesOf(html, attribute) {
  return Array.from(html.matchAll(new RegExp(`<[a-z][^<>]*? ${attribute}="([^"]*)"`, "g")), ([, value]) => value);
}
