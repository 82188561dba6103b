// Stores each order with its event in an outbox. With DUAL_WRITE, it publishes the event after the commit instead.
const { randomUUID } = require("node:crypto");
const { createServer } = require("node:http");
const { json } = require("node:stream/consumers");
const { setTimeout: sleep } = require("node:timers/promises");
const { Kafka, Partitioners } = require("kafkajs");
const { Pool } = require("pg");

const pool = new Pool({ host: "localhost", user: "shop" }).on("error", console.error);
const producer = new Kafka({ brokers: [process.env.BROKER] }).producer({
  createPartitioner: Partitioners.DefaultPartitioner,
});
const INSERT = "INSERT INTO orders (reference, token, cents) VALUES ($1, $2, $3) RETURNING *";

function publish(order) {
  const value = JSON.stringify({ ...order, label: `No. ${order.id}`, sentAt: Date.now() });
  return producer.send({ topic: "placed", messages: [{ key: `${order.id}`, value }] });
}

async function place({ reference, cents }) {
  const values = [reference, randomUUID(), cents];
  if (process.env.DUAL_WRITE) await publish((await pool.query(INSERT, values)).rows[0]);
  else await pool.query(`WITH new AS (${INSERT}) INSERT INTO outbox (order_id) SELECT id FROM new`, values);
}

async function main() {
  await producer.connect();
  createServer(async (request, response) => {
    await place(await json(request));
    response.writeHead(201).end();
  }).listen(3000);
  for (;;) {
    const { rows } = await pool.query("SELECT orders.* FROM orders JOIN outbox ON id = order_id WHERE sent_at IS NULL");
    for (const order of rows) {
      await publish(order);
      await pool.query("UPDATE outbox SET sent_at = now() WHERE order_id = $1", [order.id]);
    }
    await sleep(500);
  }
}

main();
