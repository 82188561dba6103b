// What the services of the corpus share. Each of the others exports a simulation with or without its bug.
import { caughtUp, exactlyOnce } from "@chronik/simulator";
import { Kafka, logLevel, Partitioners } from "kafkajs";
import pg from "pg";

export const CUSTOMERS = ["ada", "ben", "cleo", "dev", "eva"];
export const ORDERS = Array.from({ length: 30 }, (_, n) => ({
  id: `order-${n}`,
  customer: CUSTOMERS[n % CUSTOMERS.length],
  cents: 1000 + n,
}));
export const topics = {
  orders: { input: ORDERS.map((order) => ({ key: order.customer, value: JSON.stringify(order) })) },
};
export const id = ({ value }) => JSON.parse(value).id;
export const CHARGES = "CREATE TABLE charges (order_id text PRIMARY KEY, cents int NOT NULL)";
export const CHARGE = "INSERT INTO charges VALUES ($1, $2) ON CONFLICT DO NOTHING";

export function poolOf({ postgresUrl }) {
  return new pg.Pool({ connectionString: postgresUrl }).on("error", console.error);
}

function kafkaOf({ brokers }) {
  return new Kafka({ brokers, logLevel: logLevel.ERROR, retry: { retries: 5 } });
}

/** Calls `handle` with each order, and with a function that commits its offset at once. */
export async function consume(context, handle) {
  const consumer = kafkaOf(context).consumer({ groupId: "billing", sessionTimeout: 10_000, maxWaitTimeInMs: 1000 });
  consumer.on(consumer.events.CRASH, ({ payload }) => payload.restart || process.exit(1));
  await consumer.subscribe({ topic: "orders", fromBeginning: true });
  await consumer.run({
    eachMessage({ topic, partition, message }) {
      const offset = Number(message.offset);
      const commit = () => consumer.commitOffsets([{ topic, partition, offset: `${offset + 1}` }]);
      return handle(JSON.parse(message.value), { offset, commit });
    },
  });
  return consumer;
}

/** Resolves with a function that publishes the invoice for an order. */
export async function invoicer(context) {
  const producer = kafkaOf(context).producer({ createPartitioner: Partitioners.DefaultPartitioner });
  await producer.connect();
  return (key) => producer.send({ topic: "invoices", messages: [{ key, value: "due" }] });
}

export async function chargedOnce({ records, sql, group }) {
  exactlyOnce(records("orders"), await sql("SELECT * FROM charges"), { id, outputId: (row) => row.order_id });
  caughtUp(group("billing"));
}

export const twice = (run) => ({ billing: { instances: 2, run } });
