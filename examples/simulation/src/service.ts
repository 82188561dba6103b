import { Kafka, logLevel, Partitioners } from "kafkajs";
import type { Order } from "./billing.ts";
import type { Database } from "./database.ts";

export interface Dependencies {
  readonly brokers: string[];
  readonly database: Database;
}

export interface OrderContext {
  readonly database: Database;
  /** Keeps the consumer in its group. Throws if the group is rebalancing. */
  heartbeat(): Promise<void>;
  /** Resolves once all in-sync replicas have the invoice. */
  publishInvoice(): Promise<unknown>;
  /** Commits the order's offset now. KafkaJS otherwise commits it after the handler has returned. */
  commit(): Promise<void>;
}

export type OrderHandler = (order: Order, context: OrderContext) => Promise<void>;

/** Consumes `orders`. Rejects if the service cannot continue, in which case the process must exit and be restarted. */
export async function runService({ brokers, database }: Dependencies, handleOrder: OrderHandler): Promise<never> {
  // KafkaJS has other retry defaults if NODE_ENV is "test". Setting all of them makes the tests match production.
  const retry = { retries: 5, initialRetryTime: 300, maxRetryTime: 30_000, multiplier: 2, factor: 0.2 };
  const kafka = new Kafka({ clientId: "billing", brokers, retry, logLevel: logLevel.ERROR });
  // Not `idempotent`: KafkaJS reuses the sequence numbers of a failed send, so a broker that did append it would drop
  // the next invoice as a duplicate. Repeated invoices are harmless here.
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner });
  const consumer = kafka.consumer({ groupId: "billing", sessionTimeout: 10_000, maxWaitTimeInMs: 1000 });

  await producer.connect();
  await consumer.connect();
  await consumer.subscribe({ topic: "orders", fromBeginning: true });

  return new Promise((_resolve, reject) => {
    // After an error that it considers non-retriable, KafkaJS stops consuming, but the process keeps running.
    consumer.on(consumer.events.CRASH, ({ payload }) => {
      if (!payload.restart) reject(payload.error);
    });
    consumer
      .run({
        async eachMessage({ topic, partition, message, heartbeat }) {
          const order: Order = JSON.parse(String(message.value));
          const invoice = { key: order.customer, value: JSON.stringify(order) };
          await handleOrder(order, {
            database,
            heartbeat,
            publishInvoice: () => producer.send({ topic: "invoices", messages: [invoice] }),
            commit: () => consumer.commitOffsets([{ topic, partition, offset: String(BigInt(message.offset) + 1n) }]),
          });
        },
      })
      .catch(reject);
  });
}
