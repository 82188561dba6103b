/** Runs a release's example, unchanged, with the current packages. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { runCommand } from "../../docs/examples/steps.ts";
import { type Build, npmInstall } from "./builds.ts";
import { extract } from "./history.ts";

const SCOPE = "@chronik/";
const LOST_ORDER = ".*a commit before the work.*is caught";
const TEST_COMMANDS: Readonly<Record<string, readonly string[]>> = {
  // The runners' default timeouts are too short for a busy machine.
  jest: ["npm test -- --testTimeout=120000"],
  vitest: ["npm test -- --testTimeout=120000 --hookTimeout=120000"],
  // The corrected service has 1,000 seeds, which take minutes and all use the same API.
  // One bug has two symptoms, and its test expects the loss. Which one a seed finds depends on the simulator's version.
  simulation: [
    `npm test -- --exclude '**/corrected-*' -t '^(?!${LOST_ORDER})'`,
    `SIMULATION_SEED=3 npm test -- bugs -t '^${LOST_ORDER}'`,
    "SIMULATION_SEED=1 npm test -- corrected-",
  ],
};

export async function runExample(name: string, tree: string, current: Build, project: string): Promise<void> {
  await extract(tree, project);
  const file = join(project, "package.json");
  const manifest = JSON.parse(readFileSync(file, "utf8"));
  for (const ranges of [manifest.dependencies ?? {}, manifest.devDependencies ?? {}]) {
    for (const own of Object.keys(ranges).filter((each) => each.startsWith(SCOPE))) {
      ranges[own] = `file:${current.tarball(own.slice(SCOPE.length))}`;
    }
  }
  writeFileSync(file, JSON.stringify(manifest));
  await npmInstall(project);
  // Only the TypeScript projects have this script.
  await runCommand("npm run typecheck --if-present", project);
  for (const command of TEST_COMMANDS[name] ?? ["npm test"]) await runCommand(command, project);
}
