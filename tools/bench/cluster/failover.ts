/** Measures the failover times of Chronik and Apache Kafka with the same `chronik-chaos` commands. */
import { join } from "node:path";
import { formatReport } from "../../../packages/chaos-cli/src/report.ts";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { runChaos, startChronik, startKafka } from "../../compat/chaos/controlled-clusters.ts";
import { kafkaVersion } from "../../servers/kafka-node.ts";

const HELP = `npm run bench -- failover --kafka-libs <dir> [options]

  --kafka-libs <dir>  Apache Kafka's jars, which need Java 25 (see docs/internals/client-checks.md)
  --runs <count>      Kill a leader, and suspend one, this many times for each broker (default: 10)`;

const { values } = parseFlags(HELP, {
  options: { "kafka-libs": { type: "string" }, runs: { type: "string", default: "10" } },
});
const libs = values["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");
const runs = String(positiveInteger("runs", values.runs));

await inTempDir({ name: "bench-failover" }, async (directory, signal) => {
  const brokers = {
    Chronik: () => startChronik(join(directory, "chronik"), signal),
    [`Apache Kafka ${kafkaVersion(libs)}`]: () => startKafka(join(directory, "kafka"), { libs }, signal),
  };
  const lines = [`Node.js ${process.versions.node}`];
  let passed = true;
  for (const [name, start] of Object.entries(brokers)) {
    const cluster = await start();
    try {
      for (const args of [["failover"], ["failover", "--stop"]]) {
        const report = await runChaos(cluster, { args: [...args, "--runs", runs] }, signal);
        passed &&= report.passed;
        lines.push(`${name}, ${args.join(" ")}: ${formatReport(report)}`);
      }
    } finally {
      await cluster.killAll();
    }
  }
  console.log(lines.join("\n"));
  return passed;
});
