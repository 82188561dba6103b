// Compares the producers of KafkaJS and @platformatic/kafka in the simulator, in a temporary project.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installNode, MAIN_NODE } from "../../../scripts/runtimes.mjs";
import { parseFlags, positiveInteger } from "../../command.mjs";
import { pack } from "../../docs/examples/pack.mjs";
import { runCommand } from "../../docs/examples/steps.mjs";

const USAGE = `Usage: npm run verify producers -- [--seeds <n>]

  --seeds <n>  Number of simulated runs for each way of using a producer (default: 30)`;

const { values } = parseFlags(USAGE, { options: { seeds: { type: "string", default: "30" } } });
const seeds = positiveInteger("seeds", values.seeds);
// @platformatic/kafka 2 does not run on Node.js 20.
const node = installNode(MAIN_NODE);
const project = mkdtempSync(join(tmpdir(), "chronik-producers-"));
try {
  cpSync(join(import.meta.dirname, "project"), project, { recursive: true });
  pack("packages/simulator", join(project, "chronik-simulator.tgz"));
  await runCommand("npm install --prefer-offline --no-audit --no-fund", project);
  const { status, error } = spawnSync(node, ["run.mjs", String(seeds)], { cwd: project, stdio: "inherit" });
  if (error) throw error;
  process.exitCode = status ?? 1;
} finally {
  rmSync(project, { recursive: true, force: true });
}
