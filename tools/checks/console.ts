// Tests the console in a real browser: its views against a fake cluster, and its actions against a secured node. Covers
// content, keyboard use, narrow screens and axe's accessibility rules.
import { join } from "node:path";
import { ensureInstalled, root, run } from "../../scripts/bootstrap.mjs";

const HELP = `npm run verify console -- [--install] [<file name pattern>] [-t <test name pattern>]

  --install   Install Debian's chromium package first (needs root and the package archive)

Uses the Chromium or Chrome given by CHROMIUM, or the first one on PATH. If SCREENSHOTS names a directory, the
tests of the actions save screenshots there.`;

const args = process.argv.slice(2);
if (args.includes("--help")) {
  console.log(HELP);
  process.exit();
}
ensureInstalled();
if (args.includes("--install")) {
  run("apt-get", ["update", "--quiet"]);
  // Another installation may hold the lock.
  const lockTimeout = ["-o", "DPkg::Lock::Timeout=600"];
  run("apt-get", [...lockTimeout, "install", "--yes", "--quiet", "--no-install-recommends", "chromium"]);
}
run("turbo", ["run", "build", "--filter=@chronik/server", "--output-logs=errors-only", "--log-order=grouped"]);
const others = args.filter((arg) => arg !== "--install");
run("vitest", ["run", "--config", "vitest.browser.config.ts", ...others], { cwd: join(root, "packages/console") });
