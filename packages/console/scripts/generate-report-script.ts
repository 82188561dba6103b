// Bundles src/timeline/report-script.ts into a string that reports embed, because they are opened from disk without a
// server.
//
// Usage: `node scripts/generate-report-script.ts [output directory]`
//
// The result is committed, so that programs that write reports need no bundler. A test checks that it is up to date.
import { createHash } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { build } from "esbuild";

const home = dirname(import.meta.dirname);
const directory = resolve(process.argv[2] ?? join(home, "src/timeline/generated"));

const { outputFiles } = await build({
  entryPoints: [join(home, "src/timeline/report-script.ts")],
  bundle: true,
  minify: true,
  format: "iife",
  target: "es2022",
  legalComments: "none",
  write: false,
  logLevel: "warning",
});
const script = outputFiles[0]!.text.trim();
const hash = createHash("sha256").update(script).digest("base64");

mkdirSync(directory, { recursive: true });
writeFileSync(
  join(directory, "report-script.ts"),
  `// Made by scripts/generate-report-script.ts.
export const REPORT_SCRIPT: string = ${JSON.stringify(script)};
/** For a Content-Security-Policy. */
export const REPORT_SCRIPT_HASH = ${JSON.stringify(`sha256-${hash}`)};
`,
);
