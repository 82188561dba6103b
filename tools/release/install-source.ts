// Until the packages are on npm, the pages install them from a clone. This converts them to install from npm.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { git } from "./git.ts";

/** Takes the same arguments as `npm install`. */
export const INSTALL_FROM_CLONE = "node /path/to/chronik/scripts/install.mjs";

/** The paragraph that explains that command. */
const NOTE = /^ *Chronik is not on npm yet\b.*\n(?:.+\n)*\n?/gm;

export function installingFromNpm(page: string): string {
  return page.replace(NOTE, "").replaceAll(`${INSTALL_FROM_CLONE} `, "npm install ");
}

/** Returns the paths of the Markdown files that git tracks, except those whose deletion is not staged yet. */
export function trackedPages(checkout: string): string[] {
  const paths = git(checkout, "ls-files", "-z", "--", "*.md").split("\0");
  return paths.filter((path) => path !== "" && existsSync(join(checkout, path)));
}

export function pagesInstallingFromClone(checkout: string): string[] {
  return trackedPages(checkout).filter((path) => {
    const page = readFileSync(join(checkout, path), "utf8");
    return installingFromNpm(page) !== page;
  });
}
