/** Measures the failover times of Chronik and Apache Kafka with the same `chronik-chaos` commands. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { formatReport } from "../../../packages/chaos-cli/src/report.ts";
import { runChaos, startChronik, startKafka } from "../../compat/chaos/controlled-clusters.ts";
import { kafkaVersion } from "./kafka-cluster.ts";

const HELP = `npm run bench -- failover --kafka-libs <dir> [options]

  --kafka-libs <dir>  Apache Kafka's jars, which need Java 17 (see docs/reference/clients.md)
  --runs <count>      Kill a leader, and suspend one, this many times for each broker (default: 10)`;

const { values } = parseArgs({
  options: { "kafka-libs": { type: "string" }, runs: { type: "string", default: "10" }, help: { type: "boolean" } },
});
const { "kafka-libs": libs, runs } = values;
if (values.help || libs === undefined) {
  console.log(HELP);
  process.exit(values.help ? 0 : 2);
}

const abort = new AbortController();
const { signal } = abort;
for (const name of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(name, () => abort.abort());
const brokers = {
  Chronik: (directory: string) => startChronik(directory, signal),
  [`Apache Kafka ${kafkaVersion(libs)}`]: (directory: string) => startKafka(directory, { libs }, signal),
};
const lines = [`Node.js ${process.versions.node}`];
for (const [name, start] of Object.entries(brokers)) {
  const directory = mkdtempSync(join(tmpdir(), "chronik-bench-failover-"));
  const cluster = await start(directory);
  try {
    for (const args of [["failover"], ["failover", "--stop"]]) {
      const report = await runChaos(cluster, { args: [...args, "--runs", runs] }, signal);
      if (!report.passed) process.exitCode = 1;
      lines.push(`${name}, ${args.join(" ")}: ${formatReport(report)}`);
    }
  } finally {
    await cluster.killAll();
    rmSync(directory, { recursive: true });
  }
}
console.log(lines.join("\n"));
