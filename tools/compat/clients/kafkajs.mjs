import kafkajs from "kafkajs";
import { checkKafkaJsTransactions } from "./kafkajs-transactions.mjs";

const { Kafka, logLevel, Partitioners } = kafkajs;
const RUNS = 6;
const READ_MS_MAX = 30_000;

/**
 * Tests KafkaJS. It never bumps its producer epoch, so a rejected sequence is
 * rejected forever.
 */
export async function checkKafkaJs(checks, { brokers }) {
  const kafka = new Kafka({ brokers, clientId: "foreign-clients", logLevel: logLevel.NOTHING });
  await checks.check("KafkaJS", "idempotent producer, with its topic deleted and recreated", async () => {
    const admin = kafka.admin();
    await admin.connect();
    try {
      for (let run = 0; run < RUNS; run++) await sendWhileRecreated(kafka, admin, run);
    } finally {
      await admin.disconnect();
    }
  });
  await checkKafkaJsTransactions(checks, kafka);
}

/** With one replica, the recreated topic may be on another node. */
async function sendWhileRecreated(kafka, admin, run) {
  const topic = `kafkajs-again-${run}`;
  const create = () =>
    admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: run % 2 === 0 ? 1 : 3 }] });
  const producer = kafka.producer({
    idempotent: true,
    maxInFlightRequests: 1,
    createPartitioner: Partitioners.DefaultPartitioner,
  });
  let sent = 0;
  const send = () => producer.send({ topic, messages: [{ partition: 0, value: `${sent++}` }] });
  await create();
  await producer.connect();
  try {
    while (sent < 20) await send();
    await admin.deleteTopics({ topics: [topic] });
    // The producer may send between the deletion and the creation.
    const [meanwhile] = await Promise.allSettled([run % 3 === 0 ? undefined : send(), create()]);
    if (meanwhile.status === "rejected") throw meanwhile.reason;
    const again = sent;
    while (sent < again + 30) await send();
    const values = await readAll(kafka, admin, topic);
    if (values.some((value, index) => index > 0 && value <= values[index - 1])) {
      throw new Error(`records are out of order or duplicated: ${values}`);
    }
    if (values.filter((value) => value >= again).length !== 30) throw new Error(`records are missing: ${values}`);
  } finally {
    await producer.disconnect();
  }
}

async function readAll(kafka, admin, topic) {
  const [{ high }] = await admin.fetchTopicOffsets(topic);
  const consumer = kafka.consumer({ groupId: `${topic}-group` });
  await consumer.connect();
  try {
    await consumer.subscribe({ topic, fromBeginning: true });
    return await new Promise((resolve, reject) => {
      const values = [];
      const timer = setTimeout(
        () => reject(new Error(`received only ${values.length} of ${high} records`)),
        READ_MS_MAX,
      );
      consumer.run({
        eachMessage: async ({ message }) => {
          values.push(Number(message.value));
          if (values.length < Number(high)) return;
          clearTimeout(timer);
          resolve(values);
        },
      });
    });
  } finally {
    await consumer.disconnect();
  }
}
