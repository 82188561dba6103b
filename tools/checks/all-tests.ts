// Runs the unit and integration tests with all their seeds, including those tagged "long". Caches no result.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { ensureInstalled, root, run, toolEnvironment } from "../../scripts/bootstrap.mjs";
import { findTests, mayHaveLongTests } from "../../scripts/test-files.ts";
import { exitWithUsageError, parseFlags } from "../command.ts";

const HELP = `npm run verify tests -- [<part of a path>…] [--except <prefix>]… [--only-long] [-t <test name pattern>]

  <part of a path>  Run only the matching files, such as those of packages/wal
  --except          Omit the files whose path begins with this
  --only-long       Run only the tests that npm test skips`;

const { values: flags, positionals: paths } = parseFlags(HELP, {
  options: {
    except: { type: "string", multiple: true, default: [] as string[] },
    "only-long": { type: "boolean" },
    testNamePattern: { type: "string", short: "t" },
  },
  allowPositionals: true,
});
process.chdir(root);
const isWanted = (text: string) => !flags["only-long"] || mayHaveLongTests(text);
const all = ["apps", "packages", "tools"].flatMap((directory) => findTests(directory, isWanted));
const unknown = [...paths, ...flags.except].find((path) => !all.some((file) => file.includes(path)));
if (unknown !== undefined)
  exitWithUsageError(`no ${flags["only-long"] ? "long " : ""}test file has ${unknown} in its path`);
const files = all
  .filter((file) => paths.length === 0 || paths.some((path) => file.includes(path)))
  .filter((file) => !flags.except.some((prefix) => file.startsWith(prefix)));
const isIntegration = (file: string) => file.endsWith(".integration.test.ts");

ensureInstalled();
run("turbo", ["run", "build", "--output-logs=errors-only", "--log-order=grouped"]);
const failuresFile = `.turbo/test-failures-${process.pid}.txt`;
// The integration tests mostly wait, so they run beside the unit tests.
await Promise.all([
  files.some((file) => !isIntegration(file)) && runVitest("vitest.config.ts"),
  files.some(isIntegration) && runVitest("vitest.integration.config.ts"),
]);
if (existsSync(failuresFile)) {
  const failures = readFileSync(failuresFile, "utf8");
  rmSync(failuresFile);
  // For the final report of .ci/run.
  if (process.env.CHRONIK_TEST_FAILURES) appendFileSync(process.env.CHRONIK_TEST_FAILURES, failures);
  process.stdout.write(`\nfailed tests\n${failures}`);
}

async function runVitest(config: string): Promise<void> {
  // Whole paths, because Vitest matches a part of one only below the directory of an integration test's package.
  const filters = paths.length + flags.except.length > 0 ? files : [];
  const args = [join(root, "node_modules/vitest/vitest.mjs"), "run", "--config", config, ...filters];
  if (flags["only-long"]) args.push("--tags-filter=long");
  if (flags.testNamePattern !== undefined) args.push("-t", flags.testNamePattern);
  const env = { ...toolEnvironment(), CHRONIK_FULL_TESTS: "1", CHRONIK_TEST_FAILURES: failuresFile };
  // On a terminal, each run would draw its progress over the other's.
  const child = spawn(process.execPath, args, { env, stdio: ["ignore", "pipe", "inherit"] });
  child.stdout.pipe(process.stdout);
  const [code] = await once(child, "close");
  if (code === 0) return;
  process.exitCode = 1;
  appendFileSync(failuresFile, `the tests of ${config} failed; see above\n`);
}
