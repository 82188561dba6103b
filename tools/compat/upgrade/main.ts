/** Tests this checkout's build against earlier releases. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { Steps } from "../../docs/examples/steps.ts";
import { type Build, buildRelease, packCheckout } from "./builds.ts";
import { type Check, checksOf, PARTS } from "./checks.ts";
import { ROOT, requireHistory } from "./history.ts";
import { INCOMPATIBILITIES, inject } from "./injected-bugs.ts";
import { PREVIOUS_RELEASE, RELEASES, type Release } from "./releases.ts";

const COMMITS = RELEASES.map(({ commit }) => commit);
const BUGS = Object.entries(INCOMPATIBILITIES);
const HELP = `npm run verify upgrade -- [--release <commit>] [--only <part>] [--inject <name> | --bugs] [--keep]

Builds earlier releases from the git history into .turbo/releases, and tests this checkout against them.

  --release <commit>  Test one of ${COMMITS.join(", ")}
  --only <part>       Run one of ${PARTS.join(", ")}
  --inject <name>     Run the check that detects this incompatibility on a copy of the build that has it, and so fail:
${BUGS.map(([name, { description }]) => `${" ".repeat(24)}${name.padEnd(20)}${description}`).join("\n")}
  --bugs              Inject each incompatibility, and pass if each causes the expected failure
  --keep              Keep the data and logs`;

const { values: flags } = parseFlags(HELP, {
  options: {
    release: { type: "string" },
    only: { type: "string" },
    inject: { type: "string" },
    bugs: { type: "boolean" },
    keep: { type: "boolean", default: false },
  },
});
const choices = { release: COMMITS, only: PARTS, inject: Object.keys(INCOMPATIBILITIES) };
for (const [flag, known] of Object.entries<readonly string[]>(choices)) {
  const value = flags[flag as keyof typeof choices];
  if (value !== undefined && !known.includes(value)) {
    exitWithUsageError(`--${flag} must be one of ${known.join(", ")}, not "${value}"`);
  }
}
if ([flags.release ?? flags.only, flags.inject, flags.bugs].filter((given) => given !== undefined).length > 1) {
  exitWithUsageError("--inject and --bugs select their own checks, so they allow no other selection");
}

await inTempDir({ name: "upgrade", keep: flags.keep }, async (scratch, signal) => {
  requireHistory(ROOT);
  const steps = new Steps();

  /** Builds the release, and returns a function that runs the check. */
  async function prepare(check: Check, release: Release, current: Build): Promise<() => Promise<void>> {
    signal.throwIfAborted();
    const old = await buildRelease(release, scratch);
    const previous = await buildRelease(PREVIOUS_RELEASE, scratch);
    const directory = join(scratch, `${release.commit}-${check.name.replace(/\W+/g, "-")}`);
    return () => check.run({ release, old, previous, current, directory, signal });
  }

  async function checkReleases(): Promise<void> {
    const current = await packCheckout(join(scratch, "current"));
    let count = 0;
    for (const release of RELEASES.filter(({ commit }) => commit === (flags.release ?? commit))) {
      console.log(`${release.commit}: ${release.description}; lacks ${release.lacks.join(", ") || "nothing"}`);
      for (const check of checksOf(release).filter(({ part }) => part === (flags.only ?? part))) {
        await steps.try(`${release.commit} ${check.name}`, await prepare(check, release, current));
        count++;
      }
    }
    if (count === 0) throw new Error(`release ${flags.release} has no part ${flags.only}`);
  }

  async function checkInjected(): Promise<void> {
    for (const [name, bug] of BUGS.filter(([name]) => name === (flags.inject ?? name))) {
      const current = await packCheckout(join(scratch, name), (build) => inject(bug, build));
      const check = checksOf(bug.release).find((each) => each.name.startsWith(bug.check))!;
      const run = await prepare(check, bug.release, current);
      const title = `${bug.release.commit} ${check.name}, with ${name}`;
      if (flags.bugs) await steps.try(`${title}: detected`, () => assert.rejects(run, { message: bug.failure }));
      else await steps.try(title, run);
    }
  }

  await (flags.bugs || flags.inject !== undefined ? checkInjected() : checkReleases());
  console.log(steps.summary("upgrade"));
  return steps.failed === 0;
});
