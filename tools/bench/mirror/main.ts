/*
 * Measures `chronik mirror` with Apache Kafka as its source, and compares it with MirrorMaker 2:
 *
 * `npm run bench -- mirror --kafka-libs <directory>`
 */
import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { connect } from "../../servers/client.ts";
import { startKafkaCluster } from "../../servers/kafka-cluster.ts";
import { kafkaVersion } from "../../servers/kafka-node.ts";
import { ENVIRONMENT_TEXT } from "../shared/output.ts";
import { measureLag } from "./lag.ts";
import { measureMemory } from "./memory.ts";
import { measurePromotion } from "./promotion.ts";
import type { Stage } from "./stage.ts";
import { compareThroughput, type Turns } from "./throughput.ts";

/** The promotion is last, because its partitions would slow the source down for the others. */
const PARTS: Readonly<Record<string, (stage: Stage, turns: Turns) => Promise<void>>> = {
  small: (stage, turns) => compareThroughput(stage, "small", turns),
  compressed: (stage, turns) => compareThroughput(stage, "compressed", turns),
  lag: measureLag,
  memory: measureMemory,
  promotion: measurePromotion,
};
const NAMES = Object.keys(PARTS);

const HELP = `npm run bench -- mirror --kafka-libs <dir> [options]

Needs Linux and 6 GB of free disk space.

  --kafka-libs <dir>     Apache Kafka's jars (see docs/internals/client-checks.md)
  --only <part>          Run only this part (repeatable): ${NAMES.join(", ")}
  --rounds <count>       Turns of each tool in small and compressed (default: 1)
  --nodes <count>        Nodes of the target in small and compressed (default: 1)
  --percent <number>     Scale the backlogs, the duration and the partitions (default: 100)`;

const { values: flags } = parseFlags(HELP, {
  options: {
    "kafka-libs": { type: "string" },
    only: { type: "string", multiple: true, default: NAMES },
    rounds: { type: "string", default: "1" },
    nodes: { type: "string", default: "1" },
    percent: { type: "string", default: "100" },
  },
});
const libs = flags["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");
const unknown = flags.only.find((name) => !NAMES.includes(name));
if (unknown !== undefined) exitWithUsageError(`unknown part ${unknown}; use one of ${NAMES.join(", ")}`);
const turns = { rounds: positiveInteger("rounds", flags.rounds), nodeCount: positiveInteger("nodes", flags.nodes) };
const scale = positiveInteger("percent", flags.percent) / 100;

await inTempDir({ name: "bench-mirror" }, async (directory, signal) => {
  console.log(`Source: one broker of Apache Kafka ${kafkaVersion(libs)}; ${ENVIRONMENT_TEXT}`);
  await using stack = new AsyncDisposableStack();
  const settings = ["offsets.topic.replication.factor=1"];
  const kafka = await startKafkaCluster({
    libs,
    directory: join(directory, "kafka"),
    brokerCount: 1,
    settings,
    signal,
  });
  stack.defer(() => kafka.killAll());
  const source = stack.adopt(connect(kafka.bootstrapServers), (client) => client.close());
  const stage = { libs, directory, kafka, source, scale, signal };
  for (const name of NAMES) if (flags.only.includes(name)) await PARTS[name]!(stage, turns);
});
