// Simulates one service, and prints the result as one line of JSON:
//   node run.mjs <service> twin <seeds>
//   node run.mjs <service> bug <seeds> <seeds for which the twin runs afterward>
//   node run.mjs <service> compare <seeds for the twin> <seeds for the bug>
import assert from "node:assert/strict";
import { SimulationError, simulate, simulateAndCompare } from "@chronik/simulator";

const [name, variant, ...counts] = process.argv.slice(2);
const { simulation, report } = await import(`./services/${name}.mjs`);

async function runTwin(count) {
  const starts = [];
  const { runs } = await simulate({ ...simulation(true), seeds: count, beforeRun: () => starts.push(Date.now()) });
  // The first run also loads and compiles code.
  const times = [...starts, Date.now()].slice(2).map((endMs, index) => endMs - starts[index + 1]);
  return { traces: runs.map(({ trace }) => trace), times };
}

async function findBug(seeds, twinSeeds) {
  const error = await simulate({ ...simulation(false), seeds: seeds }).catch((thrown) => thrown);
  assert.ok(error instanceof Error, `${seeds} seeds passed`);
  console.error(error.message);
  assert.equal(error.kind, "check");
  assert.ok(report.test(error.message), `the report does not match ${report}`);
  return { seed: error.seed, ...(await runTwin(twinSeeds)) };
}

/** Replaces the service's check with the comparison of `chronik-simulate`. The seed is null if it misses the bug. */
async function compare(twinSeeds, bugSeeds) {
  const run = (isFixed, seeds) => {
    const { check: _, ...options } = simulation(isFixed);
    return simulateAndCompare({ ...options, seeds });
  };
  await run(true, twinSeeds);
  try {
    await run(false, bugSeeds);
    return { seed: null };
  } catch (error) {
    if (!(error instanceof SimulationError && /differs from a run without faults/.test(error.message))) throw error;
    console.error(error.message);
    return { seed: error.seed };
  }
}

const VARIANTS = { twin: runTwin, bug: findBug, compare };
console.log(JSON.stringify(await VARIANTS[variant](...counts.map(Number))));
