/*
 * Compares the share group throughput of Chronik and Apache Kafka:
 *
 * `npm run bench -- shares --kafka-libs <directory>`
 *
 * Both clusters run throughout. Each is filled once, and in every turn a new group consumes the whole topic.
 */

import { join } from "node:path";
import { exitWithUsageError, inTempDir, parseFlags, positiveInteger } from "../../command.ts";
import { startChronikCluster } from "../../servers/chronik.ts";
import { createTopics } from "../../servers/create-topics.ts";
import { startKafkaCluster } from "../../servers/kafka-cluster.ts";
import { kafkaVersion } from "../../servers/kafka-node.ts";
import { ENVIRONMENT_TEXT, formatInteger, formatRow } from "../shared/output.ts";
import { takeTurns } from "../shared/turns.ts";
import {
  consumeInNewGroup,
  fillShareTopic,
  SHARE_NODES,
  SHARE_RECORD_BYTES,
  SHARE_SETTINGS,
  SHARE_TOPIC,
} from "./kafka/share-groups.ts";

const HELP = `npm run bench -- shares --kafka-libs <dir> [options]

Compare the records per second of kafka-share-consumer-perf-test on three Chronik nodes and three Apache Kafka nodes.
Records and share group state have three replicas.

  --kafka-libs <dir>     Apache Kafka's jars, which need Java 25 (see docs/internals/client-checks.md)
  --records <n>          Records per turn; the tool's time includes about 1 s for joining (default 2000000)
  --rounds <n>           Measured turns per cluster, after as many in which the JVM compiles (default 3)`;

const { values } = parseFlags(HELP, {
  options: {
    "kafka-libs": { type: "string" },
    records: { type: "string", default: "2000000" },
    rounds: { type: "string", default: "3" },
  },
});
const libs = values["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");
const records = positiveInteger("records", values.records);
const rounds = positiveInteger("rounds", values.rounds);

const GROUP_SIZES = [1, 8];
/** Without this, Apache Kafka delays a new assignment by up to a second. */
const KAFKA_SETTINGS = [...SHARE_SETTINGS, "group.share.assignment.interval.ms=0"];

await inTempDir({ name: "bench" }, async (directory, signal) => {
  await using running = new AsyncDisposableStack();
  const chronik = await startChronikCluster({
    directory,
    nodeCount: SHARE_NODES,
    settings: () => SHARE_SETTINGS,
    signal,
  });
  running.defer(() => chronik.killAll());
  const kafkaOptions = {
    libs,
    directory: join(directory, "kafka"),
    brokerCount: SHARE_NODES,
    settings: KAFKA_SETTINGS,
  };
  const kafka = await startKafkaCluster({ ...kafkaOptions, signal });
  running.defer(() => kafka.killAll());
  const systems = [
    { name: "Chronik", servers: chronik.bootstrapServers },
    { name: `Apache Kafka ${kafkaVersion(libs)}`, servers: kafka.bootstrapServers },
  ];
  for (const { name, servers } of systems) {
    console.error(`filling ${name}`);
    const topic = { topic: SHARE_TOPIC.name, numPartitions: SHARE_TOPIC.partitions, replicationFactor: SHARE_NODES };
    await createTopics(servers[0]!, [topic], signal);
    await fillShareTopic(servers, { libs, records, signal });
  }

  const table = [["records/s", ...systems.map(({ name }) => name), "ratio"]];
  for (const consumers of GROUP_SIZES) {
    const schedule = { rounds, warmUps: rounds, unit: `records/s in a group of ${consumers}` };
    const [ours, theirs] = await takeTurns(systems, schedule, ({ servers }) =>
      consumeInNewGroup(servers, consumers, { libs, records, signal }),
    );
    table.push([`group of ${consumers}`, formatInteger(ours!), formatInteger(theirs!), (ours! / theirs!).toFixed(2)]);
  }
  console.log(
    `${formatInteger(records)} records of ${SHARE_RECORD_BYTES} B in ${SHARE_TOPIC.partitions} partitions; ${ENVIRONMENT_TEXT}`,
  );
  for (const row of table) console.log(formatRow(row, 12, 22));
});
