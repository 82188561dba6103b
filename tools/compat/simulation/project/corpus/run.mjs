// Simulates one service, and prints the result as one line of JSON:
//   node run.mjs <service> twin <seeds>
//   node run.mjs <service> bug <seeds> <seeds for which the twin runs afterward>
import assert from "node:assert/strict";
import { simulate } from "@chronik/simulator";

const [name, variant, seeds, twinSeeds] = process.argv.slice(2);
const { simulation, report } = await import(`./services/${name}.mjs`);

async function runTwin(count) {
  const starts = [];
  const { runs } = await simulate({ ...simulation(true), seeds: count, beforeRun: () => starts.push(Date.now()) });
  // The first run also loads and compiles code.
  const times = [...starts, Date.now()].slice(2).map((endMs, index) => endMs - starts[index + 1]);
  return { traces: runs.map(({ trace }) => trace), times };
}

async function findBug() {
  const error = await simulate({ ...simulation(false), seeds: Number(seeds) }).catch((thrown) => thrown);
  assert.ok(error instanceof Error, `${seeds} seeds passed`);
  console.error(error.message);
  assert.equal(error.kind, "check");
  assert.ok(report.test(error.message), `the report does not match ${report}`);
  return { seed: error.seed, ...(await runTwin(Number(twinSeeds))) };
}

console.log(JSON.stringify(variant === "twin" ? await runTwin(Number(seeds)) : await findBug()));
