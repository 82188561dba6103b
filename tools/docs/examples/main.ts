// Runs the documented examples as a new user would: in fresh directories, with the packed server installed by npm.
// Prints one line per step (`ok`, `FAILED` with the output, or `not tried` with the reason), and exits with code 1 if
// any failed.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ensureInstalled, root, run } from "../../../scripts/bootstrap.mjs";
import { parseFlags } from "../../command.ts";
import { drillBackup } from "./backup.ts";
import { checkDeployFiles } from "./deploy.ts";
import { followFirstCluster } from "./first-cluster.ts";
import { installFromGit } from "./git.ts";
import { growAndShrink } from "./grow-and-shrink.ts";
import { tryHelmChart } from "./helm.ts";
import { tryImage } from "./image.ts";
import { tryInstallScript } from "./install-script.ts";
import { followOperations } from "./operations.ts";
import { pack } from "./pack.ts";
import { exampleSteps } from "./projects.ts";
import { runQueueExample } from "./queue.ts";
import { followRaftNodeOnKubernetes } from "./raft-node-kubernetes.ts";
import { followReadme } from "./readme.ts";
import { followSecurity } from "./security.ts";
import { runSimulationExample } from "./simulation.ts";
import { type ExampleContext, Steps } from "./steps.ts";
import { followTutorial } from "./tutorial.ts";

const HELP = `npm run verify examples -- [--only <name>] [--confluent] [--keep]

  --only <name>  Run one of vitest, jest, node-test, queue, simulation, git, install, readme, tutorial,
                 first-cluster, operations, backup, security, grow-and-shrink, image, deploy, helm, raft-kubernetes
  --confluent    Also test @confluentinc/kafka-javascript. npm downloads its native addon from GitHub, or compiles
                 it in a few minutes with npm_config_build_from_source=true and CKJS_LINKING=dynamic
  --keep         Keep the working directories`;

const { values: flags } = parseFlags(HELP, {
  options: { only: { type: "string" }, confluent: { type: "boolean" }, keep: { type: "boolean" } },
});
ensureInstalled();
const filters = ["server", "queue", "simulator"].map((name) => `--filter=@chronik/${name}`);
run("turbo", ["run", "build", ...filters, "--output-logs=errors-only", "--log-order=grouped"]);

const directory = mkdtempSync(join(tmpdir(), "chronik-examples-"));
const steps = new Steps();
try {
  const tarball = pack("apps/server", join(directory, "chronik-server.tgz"));
  const chosen: Record<string, (context: ExampleContext) => Promise<void>> = {
    ...exampleSteps({ confluent: flags.confluent ?? false }),
    queue: runQueueExample,
    simulation: runSimulationExample,
    git: installFromGit,
    install: tryInstallScript,
    readme: followReadme,
    tutorial: followTutorial,
    "first-cluster": followFirstCluster,
    operations: followOperations,
    backup: drillBackup,
    security: followSecurity,
    "grow-and-shrink": growAndShrink,
    image: tryImage,
    deploy: checkDeployFiles,
    helm: tryHelmChart,
    "raft-kubernetes": followRaftNodeOnKubernetes,
  };
  if (flags.only !== undefined && !Object.hasOwn(chosen, flags.only)) {
    console.error(`unknown example ${flags.only}; choose one of: ${Object.keys(chosen).join(", ")}`);
    process.exitCode = 1;
  } else {
    for (const [name, example] of Object.entries(chosen)) {
      if (flags.only === undefined || flags.only === name) await example({ steps, directory, tarball, root });
    }
    console.log(steps.summary());
    if (steps.failed > 0) process.exitCode = 1;
  }
} finally {
  if (flags.keep) console.log(`the working directories are in ${directory}`);
  else rmSync(directory, { recursive: true, force: true });
}
