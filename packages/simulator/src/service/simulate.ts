import { watchingResources } from "../sandbox/async-resources.ts";
import { installSandbox } from "../sandbox/install.ts";
import { currentProcess } from "../sandbox/virtual-process.ts";
import { errorText, RunFailure } from "./failure.ts";
import { planOf, type Run, runSeed } from "./run.ts";
import { type Settings, settingsOf } from "./settings.ts";
import { shrink } from "./shrink.ts";
import type { RunSummary, SimulationOptions, SimulationSummary } from "./types.ts";

/** The first seed and every n-th one after it run twice, to detect nondeterminism. */
const REPEAT_EVERY = 25;

/**
 * Runs a service against a simulated cluster, once per seed, each time with different faults and timing.
 *
 * @throws SimulationError for the first seed that fails.
 * @throws TypeError if the options are invalid.
 */
export async function simulate(options: SimulationOptions): Promise<SimulationSummary> {
  if (currentProcess() !== undefined) throw new Error("simulate() cannot be called from a simulated process");
  const settings = settingsOf(options);
  // Test runners may have replaced or restored functions since the import.
  installSandbox();
  return watchingResources(async () => {
    const runs: RunSummary[] = [];
    for (const [index, seed] of settings.seeds.entries()) {
      const run = await runSeed(seed, planOf(seed, settings), settings);
      if (run.failure !== null) throw (await explain(run, settings)).failure;
      if (index % REPEAT_EVERY === 0) await repeat(run, settings);
      runs.push(summaryOf(run));
    }
    return { runs };
  });
}

async function explain(failed: Run, settings: Settings): Promise<Run> {
  const { kind } = failed.failure!;
  if (kind === "escape" || kind === "limit") return failed;
  await repeat(failed, settings);
  return shrink(failed, (plan) => runSeed(failed.seed, plan, settings));
}

async function repeat(run: Run, settings: Settings): Promise<void> {
  const again = await runSeed(run.seed, run.plan, settings);
  if (again.trace !== run.trace) throw new RunFailure("nondeterminism", `seed ${run.seed} did not repeat`);
}

function summaryOf({ seed, trace, simulatedMs, faults, journal }: Run): RunSummary {
  const errors = journal.flatMap((entry) =>
    entry.kind === "exit" && entry.exit.kind === "threw" ? [`${entry.process}: ${errorText(entry.exit.error)}`] : [],
  );
  return { seed, trace, simulatedMs, faults: faults.length, errors };
}
