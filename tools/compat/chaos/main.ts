/** Checks the verdicts of `chronik-chaos` on Apache Kafka: none is wrong on safe settings, and losses are named. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { Report } from "../../../packages/chaos-cli/src/report.ts";
import type { Verdict } from "../../../packages/chaos-cli/src/verdict.ts";
import { kafkaVersion } from "../../bench/cluster/kafka-cluster.ts";
import { runChaos, startKafka } from "./controlled-clusters.ts";

interface Case {
  readonly args: string;
  readonly topicConfig?: Readonly<Record<string, string>>;
  /** Whether the run must name missing records instead of passing. */
  readonly losesRecords?: boolean;
  /** With two of three combined nodes suspended, no quorum could shrink an ISR. */
  readonly hasSeparateController?: boolean;
}

/** With this seed, the first fault kills a leader whose followers are suspended. */
const LAST_REPLICA = "soak --kills 1 --seed 2";

const CASES: Readonly<Record<string, Case>> = {
  failover: { args: "failover" },
  "failover-stop": { args: "failover --stop" },
  cold: { args: "cold" },
  rolling: { args: "rolling" },
  soak: { args: "soak --kills 10 --seed 2" },
  transactions: { args: "transactions --kills 10 --seed 1" },
  "acks-1": { args: `${LAST_REPLICA} --acks 1`, losesRecords: true },
  "clean-election": { args: LAST_REPLICA, topicConfig: { "min.insync.replicas": "1" }, hasSeparateController: true },
  "unclean-election": {
    args: LAST_REPLICA,
    topicConfig: { "min.insync.replicas": "1", "unclean.leader.election.enable": "true" },
    hasSeparateController: true,
    losesRecords: true,
  },
};

const HELP = `npm run verify chaos:kafka -- --kafka-libs <dir> [--only <case>]…

  --kafka-libs <dir>  Apache Kafka's jars, which need Java 17 (see docs/reference/clients.md)
  --only <case>       Run only this case: ${Object.keys(CASES).join(", ")}`;

const { values } = parseArgs({
  options: { "kafka-libs": { type: "string" }, only: { type: "string", multiple: true }, help: { type: "boolean" } },
});
const { "kafka-libs": libs, only = Object.keys(CASES) } = values;
if (values.help || libs === undefined || only.some((name) => !Object.hasOwn(CASES, name))) {
  console.log(HELP);
  process.exit(values.help ? 0 : 2);
}

function namesMissingRecords({ passed, runs }: Report): boolean {
  const verdict = runs[0]?.details.verdict as Verdict | undefined;
  return !passed && (verdict?.locations ?? []).some(({ problem, count }) => problem === "missing" && count > 0);
}

const abort = new AbortController();
for (const name of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(name, () => abort.abort());
const lines = [`Apache Kafka ${kafkaVersion(libs)}, three brokers`];
for (const hasSeparateController of [false, true]) {
  const names = only.filter((name) => (CASES[name]!.hasSeparateController ?? false) === hasSeparateController);
  if (names.length === 0) continue;
  const directory = mkdtempSync(join(tmpdir(), "chronik-chaos-kafka-"));
  const cluster = await startKafka(directory, { libs, hasSeparateController }, abort.signal);
  try {
    for (const name of names) {
      const { args, topicConfig, losesRecords } = CASES[name]!;
      const words = [...args.split(" "), "--data", join(directory, name)];
      const report = await runChaos(cluster, { args: words, topicConfig }, abort.signal);
      const isRight = losesRecords ? namesMissingRecords(report) : report.passed;
      if (!isRight) process.exitCode = 1;
      const expected = losesRecords ? "must name lost records" : "must pass";
      lines.push(`${isRight ? "ok    " : "FAILED"} ${name} (${expected}): ${report.runs[0]?.summary}`);
    }
  } finally {
    await cluster.killAll();
  }
  if (process.exitCode) lines.push(`data and logs are in ${directory}`);
  else rmSync(directory, { recursive: true });
}
console.log(lines.join("\n"));
