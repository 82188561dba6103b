/** Correct services on unmodified clients. Each must pass every seed under the default faults. */
import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { type Compression, Queue, UnrecoverableError, Worker } from "@chronik/queue";
import { httpTransport, RecordCodec, RegistryClient, readFrame } from "@chronik/schema-registry/serde";
import * as platformatic from "@platformatic/kafka";
import kafkajs from "kafkajs";
import { atLeastOnce, caughtUp, exactlyOnce, type ProcessContext, type SimulationOptions } from "../../index.ts";

const KEYS = Array.from({ length: 24 }, (_, index) => `order-${index}`);
const INPUT = KEYS.map((key) => ({ key, value: `the value of ${key} `.repeat(10) }));
const SESSION = { sessionTimeout: 6000, heartbeatInterval: 1000, rebalanceTimeout: 10_000 };

const ORDER_SCHEMA = JSON.stringify({ type: "record", name: "Order", fields: [{ name: "id", type: "string" }] });

function kafkaOf({ brokers }: ProcessContext): kafkajs.Kafka {
  return new kafkajs.Kafka({ brokers, logLevel: kafkajs.logLevel.NOTHING });
}

/** KafkaJS stops for good after an error that it does not retry, so the process must exit. */
async function kafkajsConsumer(context: ProcessContext, topic: string): Promise<kafkajs.Consumer> {
  const retry = { restartOnFailure: async () => false };
  const consumer = kafkaOf(context).consumer({ groupId: "workers", maxWaitTimeInMs: 500, retry, ...SESSION });
  consumer.on(consumer.events.CRASH, ({ payload }) => void Promise.reject(payload.error));
  await consumer.subscribe({ topic, fromBeginning: true });
  return consumer;
}

/** Calls `send` for each input, spread over the time of the faults, and resumes after a restart. */
async function sendInput({ store }: ProcessContext, send: (record: (typeof INPUT)[number]) => Promise<unknown>) {
  for (const record of INPUT.slice(await store.get<number>("sent"))) {
    await sleep(200);
    await send(record);
    await store.set("sent", INPUT.indexOf(record) + 1);
  }
}

/** The consumers have stored every value that {@link sendInput} sent, and have caught up. */
const receivedInput: SimulationOptions["check"] = ({ store, group }) => {
  for (const { key, value } of INPUT) assert.strictEqual(store.get(key), value, `${key} is missing`);
  caughtUp(group("workers"));
};

/** Consume, transform, produce, with gzip. */
export const kafkajsTransactions: SimulationOptions = {
  topics: { in: { input: INPUT }, out: {} },
  processes: {
    async worker(context) {
      const producer = kafkaOf(context).producer({ transactionalId: context.name, maxInFlightRequests: 1 });
      await producer.connect();
      // Ends the previous incarnation's transaction before the consumer reads the committed offsets.
      await (await producer.transaction()).abort();
      const consumer = await kafkajsConsumer(context, "in");
      await consumer.run({
        autoCommit: false,
        async eachMessage({ topic, partition, message: { key, value, offset } }) {
          try {
            const transaction = await producer.transaction();
            const compression = kafkajs.CompressionTypes.GZIP;
            await transaction.send({ topic: "out", compression, messages: [{ key, value }] });
            const partitions = [{ partition, offset: String(Number(offset) + 1) }];
            await transaction.sendOffsets({ consumerGroupId: "workers", topics: [{ topic, partitions }] });
            await transaction.commit();
          } catch (error) {
            // The outcome is unknown, so the process exits and starts again from the committed offsets.
            await new Promise(() => void Promise.reject(error));
          }
        },
      });
    },
  },
  check({ records, group }) {
    exactlyOnce(records("in"), records("out"));
    caughtUp(group("workers"));
  },
};

/** A producer that no fault hits sends Avro, without acknowledgments for a second topic, and exits. */
export const kafkajsWithRegistry: SimulationOptions = {
  topics: { orders: {}, audit: {} },
  processes: {
    shop: {
      faults: false,
      async run(context) {
        await context.store.set("starts", ((await context.store.get<number>("starts")) ?? 0) + 1);
        const registry = new RegistryClient(httpTransport({ url: context.schemaRegistry }));
        const id = await registry.register("orders-value", {
          schemaType: "AVRO",
          schema: ORDER_SCHEMA,
          references: [],
        });
        const encode = await new RecordCodec(registry).encoder(id);
        const producer = kafkaOf(context).producer({ retry: { retries: 20 } });
        await producer.connect();
        await sendInput(context, async ({ key, value }) => {
          const messages = [{ key, value: Buffer.from(encode(JSON.stringify({ id: value }))) }];
          await producer.send({ topic: "audit", acks: 0, messages });
          await producer.send({ topic: "orders", messages });
        });
        await producer.disconnect();
      },
    },
    worker: {
      instances: 2,
      async run(context) {
        const codec = new RecordCodec(new RegistryClient(httpTransport({ url: context.schemaRegistry })));
        const consumer = await kafkajsConsumer(context, "orders");
        await consumer.run({
          async eachMessage({ message: { key, value } }) {
            const { json } = await codec.decode(readFrame({ key, value, headers: [] }, "value")!);
            await context.store.set(String(key), JSON.parse(json).id);
          },
        });
      },
    },
  },
  check(result) {
    receivedInput(result);
    assert.strictEqual(result.store.get("starts"), 1);
  },
};

export function platformaticService(compression: Compression): SimulationOptions {
  const optionsOf = ({ brokers, name }: ProcessContext) => ({ clientId: name, bootstrapBrokers: brokers });
  return {
    topics: { orders: {} },
    processes: {
      async shop(context) {
        const serializers = platformatic.stringSerializers;
        const producer = new platformatic.Producer({ ...optionsOf(context), serializers, compression });
        // The default is acks=1, even if the constructor gets another value.
        await sendInput(context, (record) => producer.send({ acks: -1, messages: [{ topic: "orders", ...record }] }));
        await producer.close();
      },
      worker: {
        instances: 2,
        async run(context) {
          const deserializers = platformatic.stringDeserializers;
          const options = { ...optionsOf(context), ...SESSION, groupId: "workers", maxWaitTime: 500, deserializers };
          const stream = await new platformatic.Consumer(options).consume({
            topics: ["orders"],
            mode: "committed",
            fallbackMode: "earliest",
            autocommit: false,
          });
          for await (const message of stream) {
            await context.store.set(message.key, message.value);
            await message.commit();
          }
        },
      },
    },
    check: receivedInput,
  };
}

/** Every third job succeeds on a retry, and the first one is a dead letter. */
export function queueService(
  compression: Compression,
  deadLetterTopic: "dlq.jobs" | false = "dlq.jobs",
): SimulationOptions {
  return {
    processes: {
      async shop(context) {
        const queue = new Queue<string>("jobs", { brokers: context.brokers, compression });
        await queue.setup({
          group: "workers",
          partitions: 2,
          attempts: 10,
          // With a backoff, a retry is a scheduled copy, and no job is released.
          backoff: deadLetterTopic === false ? false : 100,
          lockDuration: 15_000,
          deadLetterTopic,
        });
        await context.store.set("ready", true);
        await sendInput(context, ({ key, value }) => queue.add(value, { key }));
        await queue.close();
      },
      worker: {
        instances: 2,
        async run({ brokers, store }) {
          while (!(await store.get("ready"))) await sleep(100);
          const handle = async ({
            key,
            data,
            deliveryCount,
          }: {
            key: string | null;
            data: string;
            deliveryCount: number;
          }) => {
            const index = KEYS.indexOf(key!);
            if (index % 3 === 1 && deliveryCount === 1) throw new Error("try again");
            await store.set(key!, data);
            if (index === 0) throw new UnrecoverableError("give up");
          };
          new Worker<string>("jobs", handle, { brokers, group: "workers", concurrency: 2 }).on("error", console.error);
        },
      },
    },
    check(result) {
      receivedInput(result);
      const hopeless = result.records("jobs").find(({ key }) => key === KEYS[0])!;
      if (deadLetterTopic) atLeastOnce([hopeless], result.records(deadLetterTopic));
    },
  };
}
