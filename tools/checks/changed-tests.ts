// Runs the unit tests of the packages that have changed, or whose dependencies have, since their tests last passed.
//
// Turborepo supplies the hashes. It could also run one cached task per package, but each would load the broker again,
// and the last would run alone on one core.
import type { SpawnSyncOptions } from "node:child_process";
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { root, run } from "../../scripts/bootstrap.mjs";
import { findTests, hasModuleTag } from "../../scripts/test-files.ts";

/** Has an empty file for each hash that has passed. `npm test -- --force` deletes it. */
const PASSED = ".turbo/passed-tests";

interface Task {
  readonly task: string;
  readonly directory: string;
  readonly hash: string;
}

process.chdir(root);
mkdirSync(PASSED, { recursive: true });
const before = hashPackages();
const changed = Object.keys(before).filter((directory) => !existsSync(`${PASSED}/${before[directory]}`));
const unchanged = Object.keys(before).filter((directory) => !changed.includes(directory));
if (unchanged.length > 0) console.log(`unchanged since their tests passed (--force runs them): ${unchanged.join(" ")}`);

// The tools import from any package, without declaring it.
const uncached = ["tools/", ...findTests(".", (text) => hasModuleTag(text, "repository"))];
run("vitest", ["run", "--tags-filter=!long", ...(unchanged.length > 0 ? [...changed, ...uncached] : [])]);

// If a package was edited during the run, it is unknown which version passed.
const tested = Object.entries(hashPackages()).filter(([directory, hash]) => before[directory] === hash);
for (const [, hash] of tested) writeFileSync(`${PASSED}/${hash}`, "");

/** Returns the hash of the inputs of each package's tests, by directory. */
function hashPackages(): Record<string, string> {
  const options: SpawnSyncOptions = { stdio: ["ignore", "pipe", "inherit"], maxBuffer: Number.POSITIVE_INFINITY };
  const { tasks }: { tasks: Task[] } = JSON.parse(
    run("turbo", ["run", "test", "--filter=!@chronik/tools", "--dry=json"], options),
  );
  const tests = tasks.filter(({ task }) => task === "test");
  return Object.fromEntries(tests.map(({ directory, hash }) => [`${directory.replaceAll("\\", "/")}/`, hash]));
}
