/*
 * Follows "Roll back to Kafka" in the migration guide, with a real Apache Kafka and MirrorMaker 2:
 *
 * `npm run verify clients -- rollback --kafka-libs <directory>`
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { exitWithUsageError, inTempDir, parseFlags } from "../../command.ts";
import { startChronikCluster } from "../../servers/chronik.ts";
import { createTopics } from "../../servers/create-topics.ts";
import { startKafkaCluster } from "../../servers/kafka-cluster.ts";
import { startMirrorMaker } from "../../servers/mirror-maker.ts";
import {
  COMMITTED_RECORDS,
  DAY_MS,
  fillChronik,
  fillKafka,
  GROUPS,
  MESSAGE_BYTES_MAX,
  oldRecords,
  produce,
  readPartition,
  type StoredRecord,
  withAdmin,
} from "./contents.ts";
import { readRecipe, runBlock } from "./recipe.ts";

const HELP = `npm run verify clients -- rollback --kafka-libs <dir> [--keep]

  --kafka-libs <dir>     Apache Kafka's jars (see docs/internals/client-checks.md)
  --keep                 Keep data and logs (always kept after a failure)`;

const WAIT = { timeoutMs: 300_000, pollMs: 2000 };
/** The topics inherit these from the node's configuration, which MirrorMaker does not copy. */
const CHRONIK_SETTINGS = [`log.retention.ms=${365 * DAY_MS}`, `message.max.bytes=${MESSAGE_BYTES_MAX}`];
/** Kafka keeps its default retention of a week, and applies it at once. */
const KAFKA_SETTINGS = [
  "log.retention.check.interval.ms=500",
  "log.initial.task.delay.ms=0",
  "offsets.topic.replication.factor=1",
  "offsets.topic.num.partitions=1",
  "transaction.state.log.replication.factor=1",
  "transaction.state.log.min.isr=1",
  "transaction.state.log.num.partitions=1",
  "group.initial.rebalance.delay.ms=0",
];

const { values: flags } = parseFlags(HELP, {
  options: { "kafka-libs": { type: "string" }, keep: { type: "boolean", default: false } },
});
const libs = flags["kafka-libs"] ?? exitWithUsageError("--kafka-libs is required");

/** Returns the records of each partition, starting with those of `orders`. */
function readAll(broker: string): Promise<StoredRecord[][]> {
  const partitions = [
    ["orders", 0],
    ["orders", 1],
    ["refunds", 0],
  ] as const;
  return Array.fromAsync(partitions, ([topic, partition]) => readPartition(broker, topic, partition));
}

function listTopics(broker: string): Promise<string[]> {
  return withAdmin(broker, async (admin) => (await admin.listTopics()).sort());
}

/** Waits until each group would resume right after the last record of each partition of `orders`. */
async function awaitGroupOffsets(kafka: string, signal: AbortSignal): Promise<void> {
  const expected = (await readAll(kafka)).slice(0, 2).map((records) => records.at(-1)!.offset + 1);
  for (const groupId of GROUPS) {
    await waitFor({ ...WAIT, what: `the offsets of ${groupId}`, signal }, async () => {
      const [orders] = await withAdmin(kafka, (admin) => admin.fetchOffsets({ groupId, topics: ["orders"] }));
      const partitions = orders!.partitions.toSorted((a, b) => a.partition - b.partition);
      assert.deepEqual(
        partitions.map(({ offset }) => Number(offset)),
        expected,
      );
      return true;
    });
  }
}

/** Waits until Kafka has deleted an old record from a topic with its default retention. */
async function awaitRetention(kafka: string, signal: AbortSignal): Promise<void> {
  const topic = "default-retention";
  await createTopics(kafka, [{ topic }], signal);
  await produce(kafka, { topic, messages: oldRecords("old", 1) });
  await waitFor({ ...WAIT, what: "Kafka to apply its retention", signal }, async () =>
    (await readPartition(kafka, topic, 0)).length === 0 ? true : undefined,
  );
}

async function followRecipe(chronik: string, kafka: string, directory: string, signal: AbortSignal): Promise<void> {
  const recipe = readRecipe(chronik, kafka);
  await runBlock(recipe.deleteTopics, libs, signal);
  await runBlock(recipe.createTopics, libs, signal);
  const mirrorMaker = await startMirrorMaker({ libs, directory, properties: recipe.properties });
  try {
    const whileRunning = AbortSignal.any([signal, mirrorMaker.exited]);
    await waitFor({ ...WAIT, what: "equal record counts", signal: whileRunning }, async () => {
      const counts = (await runBlock(recipe.countRecords, libs, signal)).trim().split(/\s+/).map(Number);
      assert.deepEqual(counts, [COMMITTED_RECORDS, COMMITTED_RECORDS]);
      return true;
    });
    console.log(`ok  both clusters count ${COMMITTED_RECORDS} committed records`);
    await awaitGroupOffsets(kafka, whileRunning);
    console.log(`ok  ${GROUPS.join(" and ")} resume after the last record`);
  } finally {
    await mirrorMaker.kill();
  }
}

async function checkRollback(chronik: string, kafka: string, directory: string, signal: AbortSignal): Promise<void> {
  await Promise.all([fillKafka(kafka, signal), fillChronik(chronik, signal)]);
  const [records, topics] = [await readAll(chronik), await listTopics(chronik)];
  await followRecipe(chronik, kafka, directory, signal);
  await awaitRetention(kafka, signal);
  const digests = (partitions: StoredRecord[][]) => partitions.map((all) => all.map(({ digest }) => digest));
  assert.deepEqual(digests(await readAll(kafka)), digests(records), "Kafka's records differ from Chronik's");
  console.log("ok  Kafka has each committed record once and in order, including the old and the large ones");
  assert.deepEqual(await readAll(chronik), records, "Chronik's records have changed");
  assert.deepEqual(await listTopics(chronik), topics);
  console.log("ok  Chronik's topics are unchanged");
}

await inTempDir({ name: "rollback", keep: flags.keep }, async (directory, signal) => {
  await using stack = new AsyncDisposableStack();
  const kafka = await startKafkaCluster({
    libs,
    directory: join(directory, "kafka"),
    brokerCount: 1,
    settings: KAFKA_SETTINGS,
    signal,
  });
  stack.defer(() => kafka.killAll());
  const chronik = await startChronikCluster({
    directory: join(directory, "chronik"),
    nodeCount: 1,
    settings: () => CHRONIK_SETTINGS,
    signal,
  });
  stack.defer(() => chronik.killAll());
  await checkRollback(chronik.bootstrapServers[0]!, kafka.bootstrapServers[0]!, directory, signal);
});
