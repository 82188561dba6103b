import { runSeed } from "./run.ts";
import { simulateWith } from "./search.ts";
import type { SimulationOptions, SimulationSummary } from "./types.ts";
import { requireAwait } from "./unawaited.ts";

/**
 * Runs a service against a simulated cluster, once per seed, each time with different faults and timing.
 *
 * If the environment variable `SIMULATION_SEED` is set, only that seed runs, with the faults in `SIMULATION_FAULTS`.
 *
 * @throws SimulationError for the first seed that fails.
 * @throws TypeError if the options or the environment variables are invalid.
 */
export async function simulate(options: SimulationOptions): Promise<SimulationSummary> {
  return requireAwait(
    simulateWith(options, async (settings) => (seed, plan, onEntry) => runSeed(seed, plan, settings, onEntry)),
  );
}
