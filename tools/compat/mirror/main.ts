/*
 * Moves running applications from a real Apache Kafka to three nodes with `chronik mirror`:
 *
 * `npm run verify clients -- mirror --kafka-libs <directory>`
 */
import { join } from "node:path";
import { findFreePorts } from "../../../packages/chaos-cli/src/free-ports.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { Checks, type Run, works } from "../clients/checks.ts";
import { compileConnectors } from "../clients/connect.ts";
import { javaWith, missingJava } from "../clients/java.ts";
import { startDestination, startSource } from "./clusters.ts";
import { migrate } from "./migration.ts";

const HELP = `npm run verify clients -- mirror --kafka-libs <dir> [options]

  --kafka-libs <dir>     Apache Kafka's jars (see docs/internals/client-checks.md)
  --python <program>     A Python that can import confluent_kafka (default: python3)
  --keep                 Keep data and logs (always kept after a failure)`;

const { values: flags } = parseFlags(HELP, {
  options: {
    "kafka-libs": { type: "string" },
    python: { type: "string", default: "python3" },
    keep: { type: "boolean", default: false },
  },
});
const { python } = flags;
const libs = flags["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");
const advice = (await missingJava(libs, "kafka-streams")) ?? (await missingJava(libs, "connect-runtime"));
if (advice !== undefined) exitWithUsageError(`Java and Kafka's jars are required: ${advice}`);
if (!(await works([python, "-c", "import confluent_kafka"]))) {
  exitWithUsageError(`${python} cannot import confluent_kafka; run pip install confluent-kafka, or pass --python`);
}

await inTempDir({ name: "mirror", keep: flags.keep }, async (directory, interrupted) => {
  const failure = new AbortController();
  const signal = AbortSignal.any([interrupted, failure.signal]);
  const checks = new Checks({ signal, allNeeded: true });
  let runInStep: Run;
  const run: Run = (command, options) => runInStep(command, options);
  async function step(what: string, body: () => Promise<unknown>): Promise<void> {
    await checks.check("mirror", what, (own) => {
      runInStep = own;
      return body();
    });
    if (checks.failed > 0) throw new Error("the later steps depend on the one that failed");
  }

  const classes = join(directory, "classes");
  await step("the connectors compile", async () => void (await compileConnectors(run, libs, classes)));
  await using source = await startSource(libs, join(directory, "kafka"), signal);
  await using destination = await startDestination(source.site, join(directory, "chronik"), signal);
  const host = {
    java: javaWith(libs, classes),
    python,
    workerAddress: `127.0.0.1:${await findFreePorts(1)}`,
    outputDirectory: directory,
    onFailure: (error: Error) => failure.abort(error),
  };
  await migrate({ source, destination, host, run, step, signal });
});
