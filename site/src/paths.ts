// The directories of the site. Elsewhere, a "path" is relative to the repository and has forward slashes.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../scripts/bootstrap.mjs";

export const SITE = join(root, "site");
export const DIST = join(SITE, "dist");
/** Holds copies of the examples' tests. It is named `dist` so that the repository's test runner skips them. */
export const WORK = join(SITE, ".cache/dist");
/** The input of VitePress: one Markdown file per page, at its address, and the downloads in `public/`. */
export const STAGE = join(WORK, "pages");
/** The generated API pages, before they are staged. */
export const API_PAGES = join(WORK, "api");

export const HOME = "site/home.md";
export const CONTENTS = "docs/README.md";
export const API_INDEX = "docs/reference/api.md";
/** The API pages have paths in this directory, although the repository does not have it. */
export const API_DIRECTORY = "docs/reference/api/";

/** Returns the file that holds the content of a path. */
export function fileOf(path: string): string {
  return path.startsWith(API_DIRECTORY) ? join(API_PAGES, path.slice(API_DIRECTORY.length)) : join(root, path);
}

export const read = (path: string) => readFileSync(fileOf(path), "utf8").replaceAll("\r\n", "\n");
