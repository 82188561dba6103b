// Usage: node with-node-client.mjs <options as JSON>. Produces with an idempotent producer until `stopFile` exists,
// then reads the topic in a consumer group. Exits with code 1 unless it has each acknowledged record once and in order.
// This is JavaScript, because the client and its types are installed only in the user's project.
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const PARTITIONS = 6;
const SENDERS = 4;
const KEYS_PER_SEND = 6;
const INTERVAL_MS = 5;

const { url, brokers, topic, stopFile } = JSON.parse(process.argv[2]);
const exported = await import(url);
// Confluent's client has the API of KafkaJS, but takes its options under the key `kafkaJS`.
const confluent = exported.default?.KafkaJS;
const { Kafka, logLevel } = confluent ?? exported;
const wrap = (options) => (confluent ? { kafkaJS: options } : options);
const kafka = new Kafka(wrap({ brokers, logLevel: logLevel.NOTHING }));

const acknowledged = new Set();
let failedSends = 0;

/** The senders overlap and each send spans partitions. Each sender has its own keys, so that their order is defined. */
async function keepSending(producer, sender) {
  for (let index = 0; !existsSync(stopFile); index++) {
    const keys = Array.from({ length: KEYS_PER_SEND }, (_, position) => `${sender}-${position}`);
    try {
      await producer.send({ topic, messages: keys.map((key) => ({ key, value: String(index) })) });
      for (const key of keys) acknowledged.add(`${key}/${index}`);
    } catch (error) {
      failedSends++;
      console.error(`send failed: ${error.message}`);
    }
    await sleep(INTERVAL_MS);
  }
}

/** Returns the key and the number of each record that precedes the end marker of its partition. */
async function readAll() {
  const fromBeginning = { fromBeginning: true };
  const consumer = kafka.consumer(wrap({ groupId: topic, ...(confluent && fromBeginning) }));
  await consumer.connect();
  await consumer.subscribe({ topics: [topic], ...(!confluent && fromBeginning) });
  const records = [];
  const ended = new Set();
  await new Promise((resolve, reject) => {
    const eachMessage = async ({ partition, message: { key, value } }) => {
      if (String(value) !== "end") records.push({ key: String(key), index: Number(String(value)) });
      else if (ended.add(partition).size === PARTITIONS) resolve();
    };
    consumer.run({ eachMessage }).catch(reject);
  });
  await consumer.disconnect();
  return records;
}

/** A record of a failed send may or may not be in the log, so it is not counted. */
function countAnomalies(records) {
  const found = new Set();
  const lastOfKey = new Map();
  let [duplicated, reordered] = [0, 0];
  for (const { key, index } of records) {
    const id = `${key}/${index}`;
    if (!acknowledged.has(id)) continue;
    if (found.has(id)) duplicated++;
    else if (index < (lastOfKey.get(key) ?? 0)) reordered++;
    else lastOfKey.set(key, index);
    found.add(id);
  }
  return { lost: acknowledged.size - found.size, duplicated, reordered };
}

const admin = kafka.admin();
await admin.connect();
await admin.createTopics({ topics: [{ topic, numPartitions: PARTITIONS, replicationFactor: 3 }] });
await admin.disconnect();

const producer = kafka.producer(wrap({ idempotent: true }));
await producer.connect();
console.log("sending");
await Promise.all(Array.from({ length: SENDERS }, (_, sender) => keepSending(producer, sender)));
await producer.disconnect();

// Another producer writes the markers, so that the log can be audited even if the first one no longer works.
const marker = kafka.producer();
await marker.connect();
await marker.send({
  topic,
  messages: Array.from({ length: PARTITIONS }, (_, partition) => ({ partition, value: "end" })),
});
await marker.disconnect();

const { lost, duplicated, reordered } = countAnomalies(await readAll());
console.log(
  `${acknowledged.size} records acknowledged, ${lost} lost, ${duplicated} duplicated, ${reordered} reordered; ` +
    `${failedSends} sends failed`,
);
process.exitCode = acknowledged.size > 0 && lost + duplicated + reordered === 0 ? 0 : 1;
