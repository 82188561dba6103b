import { same } from "./checks.mjs";

const RECORDS = 60;
const WAIT_MS_MAX = 40_000;
const INPUT = "kafkajs-in";
const OUTPUT = "kafkajs-out";
const TAKEN_OVER = "kafkajs-taken-over";
const COPIERS = "kafkajs-copiers";

/** Tests transactional producers and read_committed consumers. */
export async function checkKafkaJsTransactions(checks, kafka) {
  await checks.check("KafkaJS", "copies records and offsets in transactions, each of which is aborted first", () =>
    withClients([kafka.admin(), kafka.producer(), transactional(kafka, "kafkajs-copier")], async (...clients) => {
      const [admin, plain, copier] = clients;
      await createTopics(admin, [INPUT, OUTPUT]);
      const values = Array.from({ length: RECORDS }, (_, index) => `${index}`);
      for (const value of values) await plain.send({ topic: INPUT, messages: [{ value }] });
      await copyAll(kafka, copier);
      const [{ partitions }] = await admin.fetchOffsets({ groupId: COPIERS, topics: [INPUT] });
      same("the committed offset", partitions[0].offset, `${RECORDS}`);
      await plain.send({ topic: OUTPUT, messages: [{ value: "end" }] });
      same("committed records", await readToEnd(kafka, OUTPUT), values);
    }),
  );
  await checks.check("KafkaJS", "a second producer takes over a transactional id", () => {
    const producers = ["first", "second"].map(() => transactional(kafka, "kafkajs-single"));
    return withClients([kafka.admin(), kafka.producer(), ...producers], async (admin, plain, first, second) => {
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
  });
}

function transactional(kafka, transactionalId) {
  return kafka.producer({ transactionalId, idempotent: true, maxInFlightRequests: 1 });
}

async function withClients(clients, body) {
  try {
    for (const client of clients) await client.connect();
    await body(...clients);
  } finally {
    await Promise.all(clients.map((client) => client.disconnect()));
  }
}

async function createTopics(admin, names) {
  await admin.createTopics({ topics: names.map((topic) => ({ topic, numPartitions: 1, replicationFactor: 3 })) });
}

/** Copies each input batch twice, and aborts the first transaction. */
async function copyAll(kafka, producer) {
  const copy = async (batch, end) => {
    const transaction = await producer.transaction();
    await transaction.send({ topic: OUTPUT, messages: batch.messages.map(({ value }) => ({ value })) });
    const partitions = [{ partition: 0, offset: `${Number(batch.lastOffset()) + 1}` }];
    await transaction.sendOffsets({ consumerGroupId: COPIERS, topics: [{ topic: INPUT, partitions }] });
    await transaction[end]();
  };
  // Small enough to split the input into several batches.
  const consumer = kafka.consumer({ groupId: COPIERS, maxBytesPerPartition: 1000 });
  await consume(consumer, INPUT, "all records to be copied", (done) => ({
    autoCommit: false,
    eachBatch: async ({ batch }) => {
      await copy(batch, "abort");
      await copy(batch, "commit");
      if (Number(batch.lastOffset()) + 1 >= RECORDS) done();
    },
  }));
}

/** Returns what a read_committed consumer sees before the record `end`. */
async function readToEnd(kafka, topic) {
  const values = [];
  await consume(kafka.consumer({ groupId: `${topic}-readers` }), topic, `the end of ${topic}`, (done) => ({
    eachMessage: async ({ message }) => {
      const value = String(message.value);
      if (value === "end") done();
      else values.push(value);
    },
  }));
  return values;
}

/** Runs the consumer until the handlers returned by `start` call `done`. */
async function consume(consumer, topic, what, start) {
  await consumer.connect();
  try {
    await consumer.subscribe({ topic, fromBeginning: true });
    await new Promise((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error(`timed out waiting for ${what}`)), WAIT_MS_MAX);
      const done = () => {
        clearTimeout(timer);
        resolve();
      };
      consumer.run(start(done)).catch(reject);
    });
  } finally {
    await consumer.disconnect();
  }
}
