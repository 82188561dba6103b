// Tests the packed @chronik/simulator as its users run it: under three test runners, with two Kafka clients.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exitWithUsageError, parseFlags, positiveInteger } from "../../command.ts";
import { Steps } from "../../docs/examples/steps.ts";
import { checkCommand } from "./command.ts";
import { checkComparison, checkCorpus } from "./corpus.ts";
import { checkNest } from "./nest.ts";
import { installProject } from "./project.ts";
import { checkRepeatability } from "./repeatability.ts";
import { checkRunners } from "./runners.ts";

const USAGE = `Usage: npm run verify simulation -- [options]

  --only <part>  Run one part:
                   runners        vitest, Jest and node:test, each with KafkaJS and @platformatic/kafka
                   repeatability  every seed in two fresh processes
                   corpus         twelve services with one bug each, which must fail, and their corrected twins
                   comparison     the corpus without its checks, compared with runs without faults
                   command        chronik-simulate, with the replay command and the test file that it prints
                   nest           the entry point of a NestJS service: time per seed, memory, and repeatability
  --seeds <n>    Number of seeds for repeatability, for each twin, and for nest, which runs at least 30 (default: 10)
  --keep         Keep the temporary project`;
const PARTS: Readonly<Record<string, (steps: Steps, project: string, seeds: number) => Promise<void>>> = {
  runners: checkRunners,
  repeatability: checkRepeatability,
  corpus: checkCorpus,
  comparison: checkComparison,
  command: checkCommand,
  nest: checkNest,
};

const { values } = parseFlags(USAGE, {
  options: { only: { type: "string" }, seeds: { type: "string", default: "10" }, keep: { type: "boolean" } },
});
const { only, keep } = values;
const seeds = positiveInteger("seeds", values.seeds);
if (only !== undefined && !Object.hasOwn(PARTS, only)) exitWithUsageError(`unknown part ${only}`);
const project = mkdtempSync(join(tmpdir(), "chronik-simulation-"));
const steps = new Steps();
try {
  if (await steps.try("npm install", () => installProject(project))) {
    for (const part of only === undefined ? Object.keys(PARTS) : [only]) await PARTS[part]!(steps, project, seeds);
  }
} finally {
  if (keep) console.log(`the project is in ${project}`);
  else rmSync(project, { recursive: true, force: true });
}
console.log(steps.summary("simulation"));
if (steps.failed > 0) process.exitCode = 1;
