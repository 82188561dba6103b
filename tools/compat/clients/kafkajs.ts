import { type Admin, Kafka, logLevel, Partitioners } from "kafkajs";
import type { Checks } from "./checks.ts";
import { connected, consumeUntilDone } from "./kafkajs-connections.ts";
import { checkKafkaJsTransactions } from "./kafkajs-transactions.ts";
import type { LocalTarget } from "./target.ts";

const RUNS = 6;

/**
 * Tests KafkaJS. It never bumps its producer epoch, so a rejected sequence is
 * rejected forever.
 */
export async function checkKafkaJs(checks: Checks, { cluster }: LocalTarget): Promise<void> {
  const kafka = new Kafka({
    brokers: cluster.bootstrapServers,
    clientId: "foreign-clients",
    logLevel: logLevel.NOTHING,
  });
  await checks.check("KafkaJS", "idempotent producer, with its topic deleted and recreated", async () => {
    await using admin = await connected(kafka.admin());
    for (let run = 0; run < RUNS; run++) await sendWhileRecreated(kafka, admin, run);
  });
  await checkKafkaJsTransactions(checks, kafka);
}

/** With one replica, the recreated topic may be on another node. */
async function sendWhileRecreated(kafka: Kafka, admin: Admin, run: number): Promise<void> {
  const topic = `kafkajs-again-${run}`;
  const create = () =>
    admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: run % 2 === 0 ? 1 : 3 }] });
  await create();
  await using producer = await connected(
    kafka.producer({
      idempotent: true,
      maxInFlightRequests: 1,
      createPartitioner: Partitioners.DefaultPartitioner,
    }),
  );
  let sent = 0;
  const send = () => producer.send({ topic, messages: [{ partition: 0, value: `${sent++}` }] });
  while (sent < 20) await send();
  await admin.deleteTopics({ topics: [topic] });
  // The producer may send between the deletion and the creation.
  const [meanwhile] = await Promise.allSettled([run % 3 === 0 ? undefined : send(), create()]);
  if (meanwhile.status === "rejected") throw meanwhile.reason;
  const again = sent;
  while (sent < again + 30) await send();
  const values = await readAll(kafka, admin, topic);
  if (values.some((value, index) => index > 0 && value <= values[index - 1]!)) {
    throw new Error(`records are out of order or duplicated: ${values}`);
  }
  if (values.filter((value) => value >= again).length !== 30) throw new Error(`records are missing: ${values}`);
}

async function readAll(kafka: Kafka, admin: Admin, topic: string): Promise<number[]> {
  const count = Number((await admin.fetchTopicOffsets(topic))[0]!.high);
  const values: number[] = [];
  await consumeUntilDone(kafka.consumer({ groupId: `${topic}-group` }), topic, `${count} records`, (done) => ({
    eachMessage: async ({ message }) => {
      if (values.push(Number(message.value)) >= count) done();
    },
  }));
  return values;
}
