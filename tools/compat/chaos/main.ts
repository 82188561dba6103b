/** Checks the verdicts of `chronik-chaos` on Apache Kafka: none is wrong on safe settings, and losses are named. */
import { join } from "node:path";
import type { Report } from "../../../packages/chaos-cli/src/report.ts";
import type { Verdict } from "../../../packages/chaos-cli/src/verdict.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { kafkaVersion } from "../../servers/kafka-node.ts";
import { runChaos, startKafka } from "./controlled-clusters.ts";

interface Case {
  readonly args: string;
  readonly topicConfig?: Readonly<Record<string, string>>;
  /** Whether the run must name missing records instead of passing. */
  readonly losesRecords?: boolean;
  /** Whether the kill command sends SIGTERM, which the run must report instead of passing. */
  readonly killsCleanly?: boolean;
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
  "failover-sigterm": { args: "failover", killsCleanly: true },
  "cold-sigterm": { args: "cold", killsCleanly: true },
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

  --kafka-libs <dir>  Apache Kafka's jars, which need Java 25 (see docs/internals/client-checks.md)
  --only <case>       Run only this case: ${Object.keys(CASES).join(", ")}`;

const { values } = parseFlags(HELP, {
  options: { "kafka-libs": { type: "string" }, only: { type: "string", multiple: true } },
});
const libs = values["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");
const { only = Object.keys(CASES) } = values;
for (const name of only) if (!Object.hasOwn(CASES, name)) exitWithUsageError(`unknown case ${name}`);

function namesMissingRecords({ passed, runs }: Report): boolean {
  const verdict = runs[0]?.details.verdict as Verdict | undefined;
  const isRestored = (runs[0]?.details.notRestored as number[] | undefined)?.length === 0;
  return (
    !passed && isRestored && (verdict?.locations ?? []).some(({ problem, count }) => problem === "missing" && count > 0)
  );
}

function namesHandover({ failure, runs }: Report): boolean {
  return failure === "setup" && /handed over its leadership .* SIGKILL$/.test(runs[0]?.summary ?? "");
}

function expectationOf({ losesRecords, killsCleanly }: Case): [text: string, isMet: (report: Report) => boolean] {
  if (losesRecords) return ["must name lost records", namesMissingRecords];
  if (killsCleanly) return ["must reject the kill command", namesHandover];
  return ["must pass", ({ passed }) => passed];
}

await inTempDir({ name: "chaos-kafka" }, async (directory, signal) => {
  const lines = [`Apache Kafka ${kafkaVersion(libs)}, three brokers`];
  let passed = true;
  for (const hasSeparateController of [false, true]) {
    const names = only.filter((name) => (CASES[name]!.hasSeparateController ?? false) === hasSeparateController);
    if (names.length === 0) continue;
    const data = join(directory, hasSeparateController ? "separate" : "combined");
    const cluster = await startKafka(data, { libs, hasSeparateController }, signal);
    try {
      for (const name of names) {
        const { args, topicConfig, killsCleanly } = CASES[name]!;
        const words = [...args.split(" "), "--data", join(directory, name)];
        const actions = killsCleanly ? { ...cluster.actions, kill: cluster.actions.stop! } : cluster.actions;
        const report = await runChaos({ ...cluster, actions }, { args: words, topicConfig }, signal);
        const [expected, isMet] = expectationOf(CASES[name]!);
        const isRight = isMet(report);
        passed &&= isRight;
        lines.push(`${isRight ? "ok    " : "FAILED"} ${name} (${expected}): ${report.runs[0]?.summary}`);
      }
    } finally {
      await cluster.killAll();
    }
  }
  console.log(lines.join("\n"));
  return passed;
});
