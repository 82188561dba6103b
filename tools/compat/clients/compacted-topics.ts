/** Tests consumers on topics in which compaction has left gaps. Each client handles gaps in its own way. */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Kafka, logLevel, Partitioners, type Producer, type ProducerConfig } from "kafkajs";
import { waitFor } from "../../../packages/chaos-cli/src/wait-for.ts";
import { buildGo } from "../../go.ts";
import { createTopics } from "../../servers/create-topics.ts";
import { type Checks, linesOf, same, works } from "./checks.ts";
import { connected, consumeUntilDone } from "./kafkajs-connections.ts";
import type { LocalTarget } from "./target.ts";

const TOPIC_RESOURCE = 2;
const SEGMENT_MS = 500;
const COMPACTION_MS_MAX = 180_000;
const CONFIGS = {
  "cleanup.policy": "compact",
  "segment.ms": `${SEGMENT_MS}`,
  "min.cleanable.dirty.ratio": "0",
  "delete.retention.ms": "1000",
};

interface CompactedTopic {
  readonly topic: string;
  /** One batch each, as `key=value`. A key alone is a tombstone. The key may be missing. */
  readonly written: readonly string[];
  /** Whether each batch has its own idempotent producer. Compaction keeps the header of a producer's last batch. */
  readonly isIdempotent?: true;
  readonly kept: readonly string[];
}

const TOPICS: readonly CompactedTopic[] = [
  { topic: "compacted-deleted-key", written: ["a=1", "b=1", "b", "c=1", "c=2"], kept: ["a=1", "c=2"] },
  { topic: "compacted-producers", written: ["a=1", "b=1", "b=2", "b=3"], isIdempotent: true, kept: ["a=1", "b=3"] },
  // Compaction removes records without a key.
  { topic: "compacted-gap-at-end", written: ["a=1", "b=1", "c=1", "=1", "=2"], kept: ["a=1", "b=1", "c=1"] },
];

export async function checkCompactedTopics(checks: Checks, target: Omit<LocalTarget, "cluster">): Promise<void> {
  const { bootstrap, directory, python, signal } = target;
  if (!(await works(["go", "version"]))) return checks.notInstalled("Go clients", "install Go: https://go.dev/dl");
  const hasLibrdkafka = await works([python, "-c", "import confluent_kafka"]);
  if (!hasLibrdkafka) checks.notInstalled("confluent-kafka", "pip install confluent-kafka");
  const program = join(directory, "go-consumers");
  await buildGo(join(import.meta.dirname, "go-consumers"), program, signal);

  const brokers = bootstrap.split(",");
  const kafka = new Kafka({ brokers, logLevel: logLevel.NOTHING });
  await createTopics(
    brokers[0]!,
    TOPICS.map(({ topic }) => ({ topic, numPartitions: 1 })),
    signal,
  );
  const endOffsets = await Promise.all(TOPICS.map((topic) => fill(kafka, topic, signal)));
  await sleep(2 * SEGMENT_MS, undefined, { signal });
  await using _transaction = await closeSegments(kafka);

  for (const [index, { topic, kept }] of TOPICS.entries()) {
    await checks.check("KafkaJS", topic, async () => {
      const wait = { what: `the compaction of ${topic}`, timeoutMs: COMPACTION_MS_MAX, signal };
      await waitFor(wait, async () => {
        same("records", await readWithKafkaJs(kafka, topic, endOffsets[index]!), kept);
        return true;
      });
    });
    const commands = new Map(
      ["kafka-go", "sarama", "franz-go"].map((client) => [
        client,
        [program, client, bootstrap, topic, `${kept.length}`],
      ]),
    );
    if (hasLibrdkafka) {
      commands.set("confluent-kafka", [python, "-B", join(import.meta.dirname, "read_to_end.py"), bootstrap, topic]);
    }
    for (const [client, command] of commands) {
      await checks.check(client, topic, async (run) => same("records", linesOf((await run(command)).stdout), kept));
    }
  }
}

function connectProducer(kafka: Kafka, config: ProducerConfig): Promise<Producer & AsyncDisposable> {
  return connected(kafka.producer({ ...config, createPartitioner: Partitioners.DefaultPartitioner }));
}

/** Writes a topic's records, turns on compaction, and waits until its tombstones are gone. Returns the end offset. */
async function fill(
  kafka: Kafka,
  { topic, written, isIdempotent }: CompactedTopic,
  signal: AbortSignal,
): Promise<number> {
  let endOffset = 0;
  const write = async (record: string): Promise<void> => {
    const [key, value = null] = record.split("=");
    await using producer = await connectProducer(kafka, { idempotent: isIdempotent === true });
    const [sent] = await producer.send({ topic, messages: [{ key: key || null, value }] });
    endOffset = Number(sent!.baseOffset) + 1;
  };
  for (const record of written) await write(record);
  await using admin = await connected(kafka.admin());
  const configEntries = Object.entries(CONFIGS).map(([name, value]) => ({ name, value }));
  await admin.alterConfigs({ validateOnly: false, resources: [{ type: TOPIC_RESOURCE, name: topic, configEntries }] });
  if (!written.some(isTombstone)) return endOffset;
  // A tombstone is removed by a later pass, and each pass needs a new segment.
  const wait = {
    what: `the tombstones of ${topic} to expire`,
    timeoutMs: COMPACTION_MS_MAX,
    pollMs: SEGMENT_MS,
    signal,
  };
  return await waitFor(wait, async () => {
    await write(written.at(-1)!);
    return (await readWithKafkaJs(kafka, topic, endOffset)).some(isTombstone) ? undefined : endOffset;
  });
}

function isTombstone(record: string): boolean {
  return !record.includes("=");
}

/**
 * Writes a record to each topic in a transaction that stays open until its disposal. The record starts a new segment,
 * so all earlier ones can be compacted, and a read_committed consumer finds nothing after them.
 */
async function closeSegments(kafka: Kafka): Promise<AsyncDisposable> {
  await using resources = new AsyncDisposableStack();
  const config = { transactionalId: "compacted-topics", transactionTimeout: 900_000, maxInFlightRequests: 1 };
  const transaction = await resources.use(await connectProducer(kafka, config)).transaction();
  resources.defer(() => transaction.abort());
  for (const { topic } of TOPICS) await transaction.send({ topic, messages: [{ key: "open", value: "1" }] });
  return resources.move();
}

/** Returns the records in the format of `written`. Fails unless the client's position reaches the end offset. */
async function readWithKafkaJs(kafka: Kafka, topic: string, endOffset: number): Promise<string[]> {
  const records: string[] = [];
  const consumer = kafka.consumer({ groupId: `${topic}-${crypto.randomUUID()}`, maxWaitTimeInMs: 100 });
  await consumeUntilDone(consumer, topic, `the end of ${topic}`, (done) => {
    consumer.on(consumer.events.END_BATCH_PROCESS, ({ payload }) => {
      if (Number(payload.lastOffset) === endOffset - 1) done();
    });
    return {
      eachMessage: async ({ message: { key, value } }) => {
        records.push(value === null ? `${key}` : `${key}=${value}`);
      },
    };
  });
  return records;
}
