import { copyFileSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { licenses } from "../../config/tsup.licenses.ts";

const PAGE = "../../packages/console/src/page";

/** Builds the console's static assets: a page, its script and style sheet, and the script that draws the timeline. */
export async function buildConsolePage(directory = "dist/console"): Promise<void> {
  mkdirSync(directory, { recursive: true });
  await build({
    entryPoints: [
      { in: join(PAGE, "main.tsx"), out: "console" },
      { in: join(PAGE, "style/console.css"), out: "console" },
    ],
    outdir: directory,
    bundle: true,
    splitting: true,
    chunkNames: "[name]",
    minify: true,
    format: "esm",
    charset: "utf8",
    target: ["chrome111", "firefox115", "safari16.4"],
    jsx: "automatic",
    jsxImportSource: "preact",
    conditions: ["source"],
    legalComments: "none",
    metafile: true,
    plugins: [licenses],
  });
  copyFileSync(join(PAGE, "index.html"), join(directory, "index.html"));
}
