// Compares the producers of the pure JavaScript clients in the simulator, in a temporary project.
import { spawnSync } from "node:child_process";
import { cpSync, mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "../../../scripts/bootstrap.mjs";
import { exitWithUsageError, parseFlags, positiveInteger } from "../../command.ts";
import { codeBlocks } from "../../docs/examples/markdown.ts";
import { pack } from "../../docs/examples/pack.ts";
import { runCommand } from "../../docs/examples/steps.ts";
import { findPackage, KAFKA_CORE } from "../clients/node-clients.ts";

const USAGE = `Usage: npm run verify producers -- [options]

  --seeds <n>           Number of simulated runs for each way of using a producer (default: 30)
  --only <text>         Run only the usages whose name contains this text, such as "wrapper"
  --node-project <dir>  Also run ${KAFKA_CORE}, which must be installed in this directory`;
const PAGE = "docs/getting-started/choose-a-client.md";

const { values } = parseFlags(USAGE, {
  options: {
    seeds: { type: "string", default: "30" },
    only: { type: "string", default: "" },
    "node-project": { type: "string" },
  },
});
const seeds = positiveInteger("seeds", values.seeds);
const kafkaCore = findPackage(values["node-project"], KAFKA_CORE);
if (values["node-project"] !== undefined && kafkaCore === undefined) {
  exitWithUsageError(`${KAFKA_CORE} is not installed in ${values["node-project"]}`);
}
const wrapper = codeBlocks(join(root, PAGE)).find(({ code }) => code.startsWith("export function createSender("));
if (wrapper === undefined) throw new Error(`${PAGE} has no code block that starts with the function createSender`);
using directory = mkdtempDisposableSync(join(tmpdir(), "chronik-producers-"));
const project = directory.path;
cpSync(join(import.meta.dirname, "project"), project, { recursive: true });
writeFileSync(join(project, "sender.mjs"), wrapper.code);
pack("packages/simulator", join(project, "chronik-simulator.tgz"));
await runCommand("npm install --prefer-offline --no-audit --no-fund", project);
const args = ["run.mjs", JSON.stringify({ seeds, only: values.only, kafkaCore: kafkaCore?.url })];
const { status, error } = spawnSync(process.execPath, args, { cwd: project, stdio: "inherit" });
if (error) throw error;
process.exitCode = status ?? 1;
