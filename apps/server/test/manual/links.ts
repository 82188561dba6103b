import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { anchorsOf, type Page, proseOf } from "./markdown.ts";

const API_INDEX = join("docs", "reference", "api.md");

/** What is wrong with the relative links of a page: a sentence for each. */
export function brokenLinks(page: Page, root: string): string[] {
  const targets = Array.from(proseOf(page).matchAll(/\]\(([^)\s]+)\)/g), ([, target]) => target!);
  return targets.filter((target) => !/^\w+:/.test(target)).flatMap((target) => problemOf(page, root, target) ?? []);
}

function problemOf(page: Page, root: string, target: string): string | undefined {
  const [file = "", anchor] = target.split("#");
  const path = file === "" ? page.path : join(dirname(page.path), file);
  if (!existsSync(join(root, path))) return `there is no ${path}`;
  if (anchor === undefined) return undefined;
  if (path === API_INDEX) {
    // The site turns `#<package>/<anchor>` into a link to the package's generated page, and checks the anchor there.
    const [name = ""] = anchor.split("/");
    return hasApiPage(root, name) ? undefined : `there is no API page for ${name}`;
  }
  const text = file === "" ? page.text : readFileSync(join(root, path), "utf8");
  return anchorsOf({ path, text }).has(anchor) ? undefined : `${path} has no heading for #${anchor}`;
}

/** Only the published packages list their exports. */
function hasApiPage(root: string, name: string): boolean {
  return ["apps", "packages"].some((group) => existsSync(join(root, group, name, "api-surface.txt")));
}
