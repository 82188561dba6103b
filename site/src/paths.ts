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

export const HOME = "site/home.md";
export const CONTENTS = "docs/README.md";

export const read = (path: string) => readFileSync(join(root, path), "utf8").replaceAll("\r\n", "\n");
