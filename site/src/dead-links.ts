// Checks the links of the built site, including those of the navigation and the home page.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

export const builtFiles = (directory: string) =>
  readdirSync(directory, { recursive: true, encoding: "utf8" }).map((name) => name.replaceAll("\\", "/"));

/** Returns a message for each link to a missing page, file or anchor. */
export function deadLinks(directory: string, base: string): string[] {
  const files = new Set(builtFiles(directory));
  const pages = new Map<string, { ids: Set<string>; links: string[] }>();
  for (const file of [...files].filter((name) => name.endsWith(".html"))) {
    const html = readFileSync(join(directory, file), "utf8");
    pages.set(file, {
      ids: new Set(valuesOf(html, "id")),
      links: [...valuesOf(html, "href"), ...valuesOf(html, "src")],
    });
  }
  // A dead link in the navigation is on every page, so each is reported once.
  const problems = new Map<string, string[]>();
  for (const [page, { links }] of pages) {
    for (const link of links) {
      const url = new URL(link, `site://self${base}${page}`);
      if (url.protocol !== "site:") continue;
      const file = decodeURI(url.pathname.replace(/\/$/, "/index.html").slice(base.length));
      const anchor = decodeURIComponent(url.hash.slice(1));
      let problem: string | undefined;
      if (!url.pathname.startsWith(base) || !files.has(file)) problem = `there is no ${url.pathname}`;
      else if (anchor !== "" && !pages.get(file)?.ids.has(anchor)) problem = `${file} has no heading for #${anchor}`;
      if (problem !== undefined) problems.set(problem, [...new Set([...(problems.get(problem) ?? []), page])]);
    }
  }
  return Array.from(problems, ([problem, from]) => `${from.slice(0, 3).join(", ")}${from[3] ? ", …" : ""}: ${problem}`);
}

function valuesOf(html: string, attribute: string): string[] {
  return Array.from(html.matchAll(new RegExp(`<[a-z][^<>]*? ${attribute}="([^"]*)"`, "g")), ([, value]) => value!);
}
