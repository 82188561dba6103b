import { allowingEmptyInputs, NoInputsError } from "./empty-inputs.ts";
import type { Fault } from "./fault-plan.ts";
import type { JournalEntry } from "./journal.ts";
import { type Run, runSeed, type Simulation } from "./run.ts";
import { simulateWith } from "./search.ts";
import type { SimulationOptions, SimulationSummary } from "./types.ts";
import { requireAwait } from "./unawaited.ts";

/**
 * Runs a service against a simulated cluster, once per seed, each time with different faults and timing. The seeds run
 * one after another, and it resolves if all of them pass.
 *
 * If the environment variable `SIMULATION_SEED` is set, only that seed runs, with the faults in `SIMULATION_FAULTS`.
 *
 * @throws SimulationError for the first seed that fails, after its faults have been reduced to the fewest that still
 *   fail.
 * @throws TypeError if an option is unknown or invalid, or an environment variable is invalid.
 * @example
 * ```js
 * import { atLeastOnce, simulate } from "@chronik/simulator";
 *
 * const { runs } = await simulate({
 *   topics: { orders: { input: [{ key: "order-1", value: "paid" }] } },
 *   processes: { billing: { entry: "dist/main.js", instances: 2 } },
 *   check: ({ records }) => atLeastOnce(records("orders"), records("invoices")),
 *   seeds: 20,
 * });
 * ```
 */
export async function simulate(options: SimulationOptions): Promise<SimulationSummary> {
  return requireAwait(
    simulateWith(options, async (settings) => {
      // A function is written for the simulator, and may rely on the time of the input. An entry point is not.
      const postponesOnlyOnFailure = Object.values(options.processes).every((process) => !("entry" in process));
      return (seed, plan, onEntry) => runChecked(seed, plan, { ...settings, postponesOnlyOnFailure }, onEntry);
    }),
  );
}

/**
 * Faults can make all requests fail, so that a check of the accepted ones, or of their rows, has no inputs. The check
 * then runs again and accepts that, but only if the seed passes without faults, which shows that it can have inputs.
 */
async function runChecked(
  seed: number,
  plan: readonly Fault[],
  settings: Simulation,
  onEntry?: (entry: JournalEntry) => void,
): Promise<Run> {
  let hasFailedRequest = false;
  const check: Simulation["check"] = (result) => {
    hasFailedRequest = settings.requests.some(({ name }) => result.requests(name).some((each) => !each.isAcknowledged));
    return settings.check(result);
  };
  const run = await runSeed(seed, plan, { ...settings, check }, onEntry);
  if (!(run.failure?.cause instanceof NoInputsError) || !hasFailedRequest || run.faults.length === 0) return run;
  if ((await runSeed(seed, [], settings)).failure !== null) return run;
  return runSeed(seed, plan, { ...settings, check: (result) => allowingEmptyInputs(() => settings.check(result)) });
}
