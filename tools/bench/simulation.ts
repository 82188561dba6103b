/** Measures how many seeds of `examples/simulation` the built simulator runs per CPU second. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { build } from "esbuild";
import type { SimulationSummary } from "../../packages/simulator/src/service/types.ts";
import { OUTPUT_FLAGS, positiveInteger } from "./shared/flags.ts";
import { ENVIRONMENT, ENVIRONMENT_TEXT, formatNumber } from "./shared/output.ts";

const HELP = `npm run bench -- simulation [--seeds <count>] [--json]

Runs the corrected order service of examples/simulation with all faults. CPU time covers all threads, JIT warm-up, and
the seeds that the simulator repeats to detect nondeterminism.

  --seeds <count>  Number of seeds (default: 200)
  --json           Print the results as JSON`;

const ENTRY_POINT = `
import { simulate } from "@chronik/simulator";
import { handleOrder } from "./src/handle-order.ts";
import { simulationOf } from "./test/simulation.ts";
export default (seeds) => simulate({ ...simulationOf(handleOrder), seeds });`;

/** The example is not a workspace package, so its imports are redirected to the workspace's copies. */
async function loadExample(): Promise<(seeds: number) => Promise<SimulationSummary>> {
  const directory = mkdtempSync(join(tmpdir(), "chronik-bench-"));
  const outfile = join(directory, "example.mjs");
  try {
    await build({
      stdin: {
        contents: ENTRY_POINT,
        resolveDir: fileURLToPath(new URL("../../examples/simulation", import.meta.url)),
      },
      alias: {
        "@chronik/simulator": new URL("../../packages/simulator/dist/index.js", import.meta.url).href,
        kafkajs: import.meta.resolve("kafkajs"),
      },
      external: ["file:*"],
      bundle: true,
      format: "esm",
      platform: "node",
      outfile,
    });
    return (await import(pathToFileURL(outfile).href)).default;
  } finally {
    rmSync(directory, { recursive: true });
  }
}

async function measure(seeds: number, json: boolean): Promise<void> {
  const simulateExample = await loadExample();
  const start = process.cpuUsage();
  const { runs } = await simulateExample(seeds);
  const { user, system } = process.cpuUsage(start);
  const seedsPerCpuSecond = runs.length / ((user + system) / 1e6);
  const simulatedSecondsPerSeed = runs.reduce((sum, { simulatedMs }) => sum + simulatedMs, 0) / 1000 / runs.length;
  if (json) {
    console.log(JSON.stringify({ environment: ENVIRONMENT, seeds, seedsPerCpuSecond, simulatedSecondsPerSeed }));
    return;
  }
  console.log(`${ENVIRONMENT_TEXT}, ${seeds} seeds`);
  console.log(`seeds per CPU second        ${seedsPerCpuSecond.toFixed(2)} (target: at least 2)`);
  console.log(`simulated seconds per seed  ${formatNumber(simulatedSecondsPerSeed)}`);
}

const { values } = parseArgs({ options: { ...OUTPUT_FLAGS, seeds: { type: "string", default: "200" } } });
if (values.help) console.log(HELP);
else await measure(positiveInteger("seeds", values.seeds), values.json);
