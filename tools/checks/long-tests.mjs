// Runs in full the tests that `npm test` shortens or skips: those sized by test-size.ts, and those tagged "long".
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { ensureInstalled, root, run, toolEnvironment } from "../../scripts/bootstrap.mjs";

const TOOLS = ["bench", "compat", "docs", "fuzz"];
const WITH_LONG_INTEGRATION_TESTS = ["apps/server", "packages/chaos-cli", "packages/queue"];
const HELP = "npm run verify tests -- [-t <test name pattern>]";

const args = process.argv.slice(2);
if (args.includes("--help")) {
  console.log(HELP);
  process.exit();
}
ensureInstalled();
run("turbo", ["run", "build", "--output-logs=errors-only", "--log-order=grouped"]);
const env = { ...toolEnvironment(), CHRONIK_FULL_TESTS: "1" };
run("vitest", ["run", ...partialTests(), ...args], { env });
for (const cwd of WITH_LONG_INTEGRATION_TESTS.map((directory) => join(root, directory)))
  run("vitest", ["run", "--config", "vitest.integration.config.ts", "--tags-filter=long", ...args], { env, cwd });

function partialTests() {
  const directories = ["packages", "apps"].flatMap((group) =>
    readdirSync(join(root, group)).flatMap((name) => ["src", "test"].map((part) => join(root, group, name, part))),
  );
  const found = [...directories, ...TOOLS.map((name) => join(root, "tools", name))]
    .filter((directory) => existsSync(directory))
    .flatMap((directory) => readdirSync(directory, { recursive: true }).map((name) => join(directory, name)))
    .filter((file) => file.endsWith(".test.ts") && !file.endsWith(".integration.test.ts"))
    .filter((file) => /\/test-size"|tags: \[?"long"|@module-tag long/.test(readFileSync(file, "utf8")));
  if (found.length === 0) throw new Error("found no test that npm test shortens or skips");
  return found.map((file) => relative(root, file));
}
