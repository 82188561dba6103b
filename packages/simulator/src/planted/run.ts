import { hunt, type Outcome, type PlantingOrder, plantAll } from "@chronik/testkit/proofs";
import { SEED_MS_MAX, type SeedResult, type SeedTask, WORKER } from "../command/seeds.ts";
import { failureOf } from "./named-test.ts";
import type { PlantedBug } from "./planted-bug.ts";
import { PLANTED_BUGS } from "./planted-bugs.ts";

/** Default number of seeds per bug. */
export const SEEDS_MAX = 400;

/**
 * Injects each bug and runs seeds, or its named test, until it is detected. If `seeds` is null, each bug's own limit
 * applies. Returns the exit code.
 */
export function runPlantedBugs(order: PlantingOrder & { readonly seeds: number | null }): Promise<number> {
  const { only, jobs, seeds } = order;
  const count = PLANTED_BUGS.filter(({ name }) => name.toLowerCase().includes(only.toLowerCase())).length;
  // With few bugs, the spare cores run the seeds of each bug in parallel.
  const jobsEach = Math.max(1, Math.floor(jobs / count));
  return plantAll(PLANTED_BUGS, order, (bug) => tryBug(bug, seeds ?? bug.seedsMax ?? SEEDS_MAX, jobsEach));
}

/** Tries to detect a bug with its named test, or else with seeds. */
async function tryBug(bug: PlantedBug, seeds: number, jobs: number): Promise<Outcome> {
  const { test, fault } = bug;
  if (test !== undefined) {
    const failure = failureOf({ ...bug, test });
    return { isCaught: failure !== null, end: `${test.name}: ${failure ?? "passes"}` };
  }
  const onlyFaults = fault === undefined ? undefined : [fault];
  return hunt<SeedTask, SeedResult>(bug, {
    worker: WORKER,
    openFields: true,
    tasks: Array.from({ length: seeds }, (_, at) => ({ seed: at + 1, times: 1, onlyFaults })),
    jobs,
    taskMsMax: SEED_MS_MAX,
    failureOf: ({ outcome: { seed, violation } }) => violation && `seed ${seed}: ${violation.name}`,
  });
}
