import { type BugCheckOptions, checkBugs, detectBug, type Outcome } from "@chronik/testkit/verification";
import { SEED_MS_MAX, type SeedResult, type SeedTask, seedsFrom, WORKER } from "../command/seeds.ts";
import type { InjectedBug } from "./injected-bug.ts";
import { INJECTED_BUGS } from "./injected-bugs.ts";
import { failureOf, TEST_TIMEOUT } from "./named-test.ts";
import { judgeTimeout, timedOut } from "./timeouts.ts";

/** Default number of seeds per bug. */
export const SEEDS_MAX = 400;

/**
 * Injects each bug and runs seeds, or its named test, until it is detected. If `seeds` is null, each bug's own limit
 * applies. Returns the exit code.
 */
export function runInjectedBugs(order: BugCheckOptions & { readonly seeds: number | null }): Promise<number> {
  const { only, jobs, seeds } = order;
  const count = INJECTED_BUGS.filter(({ name }) => name.toLowerCase().includes(only.toLowerCase())).length;
  // With few bugs, the spare cores run the seeds of each bug in parallel.
  const jobsEach = Math.max(1, Math.floor(jobs / count));
  return checkBugs(INJECTED_BUGS, order, (bug) => tryBug(bug, seeds ?? bug.seedsMax ?? SEEDS_MAX, jobsEach));
}

/** Tries to detect a bug with its named test, or else with seeds. */
async function tryBug(bug: InjectedBug, seeds: number, jobs: number): Promise<Outcome> {
  const { test, fault } = bug;
  if (test !== undefined) {
    const failure = await failureOf({ ...bug, test });
    if (failure === TEST_TIMEOUT) return timedOut(bug, test.name);
    return { isCaught: failure !== null, end: `${test.name}: ${failure ?? "passes"}` };
  }
  const onlyFaults = fault === undefined ? undefined : [fault];
  const outcome = await detectBug<SeedTask, SeedResult>(bug, {
    worker: WORKER,
    openFields: true,
    tasks: Array.from(
      seedsFrom(1, seeds, {
        onlyShare: bug.needsShareGroup,
        onlySchedule: bug.needsSchedule,
        onlyQueue: bug.needsQueue,
        onlyBackup: bug.needsBackup,
        onlyExpiry: bug.needsExpiry,
        onlyUnclean: bug.needsUnclean,
        onlyFaults,
      }),
      (seed) => ({ seed, times: 1, onlyFaults }),
    ),
    jobs,
    taskMsMax: SEED_MS_MAX,
    failureOf: ({ outcome: { seed, violation } }) => violation && `seed ${seed}: ${violation.name}`,
  });
  return judgeTimeout(bug, outcome);
}
