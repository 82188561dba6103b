// Runs what the documentation shows, as a stranger would: from the packed server, in folders of their own, installed with npm.
// Each step is a line: `ok`, `FAILED` with what was printed, or `not tried` with the reason. Ends with 1 where one has failed.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { ensureInstalled, root, run } from "./bootstrap.mjs";
import { checkDeployFiles } from "./examples/deploy.mjs";
import { followFirstHour } from "./examples/first-hour.mjs";
import { installFromGit } from "./examples/git.mjs";
import { tryImage } from "./examples/image.mjs";
import { followOperations } from "./examples/operations.mjs";
import { packServer } from "./examples/pack.mjs";
import { exampleSteps } from "./examples/projects.mjs";
import { followSecurity } from "./examples/security.mjs";
import { Steps } from "./examples/steps.mjs";
import { followTutorial } from "./examples/tutorial.mjs";

const HELP = `npm run examples -- [--only <name>] [--confluent] [--keep]

  --only <name>  one of vitest, jest, node-test, git, tutorial, first-hour, operations, security, image, deploy
  --confluent    @confluentinc/kafka-javascript, too. npm takes its native part from GitHub; with the variables
                 npm_config_build_from_source=true and CKJS_LINKING=dynamic a compiler makes it, in some minutes
  --keep         keep the folders`;

const flags = parseFlags();
ensureInstalled();
run("turbo", ["run", "build", "--filter=@chronik/server", "--output-logs=errors-only", "--log-order=grouped"]);

const folder = mkdtempSync(join(tmpdir(), "chronik-examples-"));
const steps = new Steps();
try {
  const tarball = packServer(folder);
  const chosen = {
    ...exampleSteps({ folder, tarball, confluent: flags.confluent }),
    git: installFromGit,
    tutorial: followTutorial,
    "first-hour": followFirstHour,
    operations: followOperations,
    security: followSecurity,
    image: tryImage,
    deploy: checkDeployFiles,
  };
  if (flags.only !== undefined && !Object.hasOwn(chosen, flags.only)) {
    console.error(`there is no example ${flags.only}; choose one of: ${Object.keys(chosen).join(", ")}`);
    process.exitCode = 1;
  } else {
    for (const [name, example] of Object.entries(chosen)) {
      if (flags.only === undefined || flags.only === name) await example({ steps, folder, tarball, root });
    }
    console.log(steps.summary());
    if (steps.failed > 0) process.exitCode = 1;
  }
} finally {
  if (flags.keep) console.log(`the folders are in ${folder}`);
  else rmSync(folder, { recursive: true, force: true });
}

function parseFlags() {
  const options = {
    only: { type: "string" },
    confluent: { type: "boolean", default: false },
    keep: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  };
  try {
    const { values } = parseArgs({ options });
    if (!values.help) return values;
    console.log(HELP);
    process.exit(0);
  } catch (error) {
    console.error(`${error.message}\n\n${HELP}`);
    process.exit(1);
  }
}
