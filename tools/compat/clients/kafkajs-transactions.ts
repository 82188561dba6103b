import type { Admin, Batch, Kafka, Producer } from "kafkajs";
import { type Checks, same } from "./checks.ts";
import { connected, consumeUntilDone } from "./kafkajs-connections.ts";

const RECORDS = 60;
const INPUT = "kafkajs-in";
const OUTPUT = "kafkajs-out";
const TAKEN_OVER = "kafkajs-taken-over";
const COPIERS = "kafkajs-copiers";

/** Tests transactional producers and read_committed consumers. */
export async function checkKafkaJsTransactions(checks: Checks, kafka: Kafka): Promise<void> {
  await checks.check(
    "KafkaJS",
    "copies records and offsets in transactions, each of which is aborted first",
    async () => {
      await using admin = await connected(kafka.admin());
      await using plain = await connected(kafka.producer());
      await using copier = await connected(transactional(kafka, "kafkajs-copier"));
      await createTopics(admin, [INPUT, OUTPUT]);
      const values = Array.from({ length: RECORDS }, (_, index) => `${index}`);
      for (const value of values) await plain.send({ topic: INPUT, messages: [{ value }] });
      await copyAll(kafka, copier);
      const [committed] = await admin.fetchOffsets({ groupId: COPIERS, topics: [INPUT] });
      same("the committed offset", committed?.partitions[0]?.offset, `${RECORDS}`);
      await plain.send({ topic: OUTPUT, messages: [{ value: "end" }] });
      same("committed records", await readToEnd(kafka, OUTPUT), values);
    },
  );
  await checks.check("KafkaJS", "a second producer takes over a transactional id", async () => {
    await using admin = await connected(kafka.admin());
    await using plain = await connected(kafka.producer());
    await using first = await connected(transactional(kafka, "kafkajs-single"));
    await using second = await connected(transactional(kafka, "kafkajs-single"));
    await createTopics(admin, [TAKEN_OVER]);
    const leftOpen = await first.transaction();
    await leftOpen.send({ topic: TAKEN_OVER, messages: [{ value: "left open" }] });
    const transaction = await second.transaction();
    await transaction.send({ topic: TAKEN_OVER, messages: [{ value: "taken over" }] });
    await transaction.commit();
    const [end] = await Promise.allSettled([leftOpen.commit()]);
    if (end.status === "fulfilled") throw new Error("the first producer was not fenced");
    await plain.send({ topic: TAKEN_OVER, messages: [{ value: "end" }] });
    same("committed records", await readToEnd(kafka, TAKEN_OVER), ["taken over"]);
  });
}

function transactional(kafka: Kafka, transactionalId: string): Producer {
  return kafka.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 });
}

async function createTopics(admin: Admin, names: readonly string[]): Promise<void> {
  await admin.createTopics({ topics: names.map((topic) => ({ topic, numPartitions: 1, replicationFactor: 3 })) });
}

/** Copies each input batch twice, and aborts the first transaction. */
async function copyAll(kafka: Kafka, producer: Producer): Promise<void> {
  const copy = async (batch: Batch, end: "abort" | "commit") => {
    const transaction = await producer.transaction();
    await transaction.send({ topic: OUTPUT, messages: batch.messages.map(({ value }) => ({ value })) });
    const partitions = [{ partition: 0, offset: `${Number(batch.lastOffset()) + 1}` }];
    await transaction.sendOffsets({ consumerGroupId: COPIERS, topics: [{ topic: INPUT, partitions }] });
    await transaction[end]();
  };
  // Small enough to split the input into several batches.
  const consumer = kafka.consumer({ groupId: COPIERS, maxBytesPerPartition: 1000 });
  await consumeUntilDone(consumer, INPUT, "all records to be copied", (done) => ({
    autoCommit: false,
    eachBatch: async ({ batch }) => {
      await copy(batch, "abort");
      await copy(batch, "commit");
      if (Number(batch.lastOffset()) + 1 >= RECORDS) done();
    },
  }));
}

/** Returns what a read_committed consumer sees before the record `end`. */
async function readToEnd(kafka: Kafka, topic: string): Promise<string[]> {
  const values: string[] = [];
  await consumeUntilDone(kafka.consumer({ groupId: `${topic}-readers` }), topic, `the end of ${topic}`, (done) => ({
    eachMessage: async ({ message }) => {
      const value = String(message.value);
      if (value === "end") done();
      else values.push(value);
    },
  }));
  return values;
}
