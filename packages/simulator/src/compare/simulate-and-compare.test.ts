/** @module-tag long */
import { createServer } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { Kafka, logLevel } from "kafkajs";
import pg from "pg";
import { expect, test } from "vitest";
import { type ComparisonOptions, type ProcessContext, simulateAndCompare } from "../index.ts";

const input = Array.from({ length: 8 }, (_, n) => ({ key: `order-${n}`, value: "paid" }));
const QUICK = { seeds: 10, faults: ["processCrashes"], durationMs: 1000, settleMs: 20_000 } as const;

function consumer(handle: (key: string, context: ProcessContext) => unknown): ComparisonOptions {
  async function app(context: ProcessContext) {
    const kafka = new Kafka({ brokers: context.brokers, logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId: "app", sessionTimeout: 6000, heartbeatInterval: 1000 });
    await consumer.subscribe({ topic: "orders", fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void (await handle(`${message.key}`, context)) });
  }
  return { ...QUICK, topics: { orders: { input } }, processes: { app } };
}

function api(env: Record<string, string>): ComparisonOptions {
  const entry = fileURLToPath(new URL("../service/testing/orders/api.cjs", import.meta.url));
  return {
    ...QUICK,
    topics: { events: {} },
    processes: { api: { entry, env: { BROKER: "localhost:9092", ...env } } },
    requests: { orders: { to: "api", input: input.map(({ key }) => ({ path: "/orders", body: { id: key } })) } },
  };
}

test("passes an idempotent service with generated values", async () => {
  const options = consumer((key, { store }) => store.set(key, { at: new Date(), token: Math.random() }));
  expect(await simulateAndCompare({ ...options, seeds: 3 })).toMatchObject({ ignored: ["store.value.token"] });
});

test("waits for a slow timer before it takes a result as final", async () => {
  const options = consumer(async (key, { store }) => {
    await store.set(key, "pending");
    setTimeout(() => store.set(`sent/${key}`, true), 40_000);
  });
  const lines: string[] = [];
  await simulateAndCompare({
    ...options,
    faults: false,
    seeds: 1,
    settleMs: 60_000,
    onProgress: (line) => lines.push(line),
  });
  expect(lines).toContain("Comparing: the store (16)");
});

test("finds a repeated side effect, and follows its input", async () => {
  const options = consumer((key, { store }) => store.set(crypto.randomUUID(), key));
  await expect(simulateAndCompare(options)).rejects.toThrow(/unexpected value[\s\S]*What happened to orders-/);
});

test("does not pass a service without output", async () => {
  const app = ({ store }: ProcessContext) => store.set("migrated", true);
  const options = { ...QUICK, topics: { orders: { input } }, processes: { app } };
  await expect(simulateAndCompare(options)).rejects.toThrow("the input has no effect");
});

test("does not pass a service that crashes without faults, even if it recovers", async () => {
  const options = consumer(async (key, { store }) => {
    const isNew = (await store.get(key)) === undefined;
    await store.set(key, true);
    if (isNew && key === "order-3") process.exit(3);
  });
  await expect(simulateAndCompare(options)).rejects.toThrow(/app-1 crashes without any fault.* exits with code 3/);
});

test("accepts either outcome of a request that failed", async () => {
  const summary = await simulateAndCompare({ ...api({}), faults: ["httpErrors", "httpLostResponses"], seeds: 3 });
  expect(summary.inconclusive).toEqual([]);
});

test("finds an acknowledged request without its record", async () => {
  await expect(simulateAndCompare(api({ RESPONDS_EARLY: "true" }))).rejects.toThrow("topic events lacks");
});

async function notesOf(options: ComparisonOptions): Promise<string> {
  const notes: string[] = [];
  await simulateAndCompare({ ...options, onProgress: (line, kind) => kind === "note" && notes.push(line) });
  return notes.join("\n");
}

test("ignores the copies of a sequence that a migration creates, but not the input's equal ids", async () => {
  const query = async (context: ProcessContext, sql: string) => {
    const client = new pg.Client(context.postgresUrl);
    await client.connect();
    return (await client.query(sql).finally(() => client.end())).rows;
  };
  const options = consumer(async (key, context) => {
    const [{ nextval }] = await query(context, "SELECT nextval('invoices')");
    await context.store.set(key, { invoice: `No. ${nextval}`, orderId: Number(key) });
  });
  const migrate = (context: ProcessContext) => query(context, "CREATE SEQUENCE invoices");
  const summary = await simulateAndCompare({
    ...options,
    topics: { orders: { partitions: 1, input: input.map((_, n) => ({ key: `${n + 1}`, value: "paid" })) } },
    processes: { migrate: { run: migrate, faults: false }, ...options.processes },
    postgres: { setup: "CREATE TABLE audit (id serial); INSERT INTO audit SELECT FROM generate_series(1, 10)" },
    seeds: 2,
  });
  expect(summary.ignored).toEqual(["audit.id", "store.value.invoice"]);
});

test("finds a service that never recovers, but not one that takes a while", async () => {
  const failingFor = (durationMs: number): ComparisonOptions => ({
    ...api({}),
    faults: ["httpErrors"],
    seeds: 4,
    http: { "http://stock": () => new Response() },
    processes: {
      api({ store }) {
        let brokenUntilMs = 0;
        createServer(async (_, response) => {
          if (!(await fetch("http://stock", { method: "POST" })).ok) brokenUntilMs = Date.now() + durationMs;
          if (Date.now() < brokenUntilMs) return void response.writeHead(500).end();
          await store.set(crypto.randomUUID(), true);
          response.end();
        }).listen(3000);
      },
    },
  });
  await expect(simulateAndCompare(failingFor(Infinity))).rejects.toThrow(/does not recover[\s\S]*500 instead of 200/);
  await simulateAndCompare(failingFor(5000));
});

test("learns a time in any format, lists masked fields, and warns of an unknown ignored name", async () => {
  const options = consumer((key, { store }) => store.set(key, { at: new Date(), minute: new Date().getMinutes() }));
  expect(await notesOf({ ...options, seeds: 1, ignore: ["stoer"] })).toMatch(
    /not compared: store.value.minute\n.*current times: store.value.at\n.*stoer matches nothing/,
  );
});

test("compares the output of a timer that fires soon after the input, and warns that faults miss it", async () => {
  const options = consumer((key, { store }) => setTimeout(() => store.set(key, true), 4000).ref() && store.set("a", 1));
  expect(await notesOf({ ...options, faults: false, seeds: 1 })).toMatch(/^Comparing: the store \(9\)\n.*--duration/);
});

test("waits for a service that is still working when settleMs ends", async () => {
  const options = consumer((key, { store }) => sleep(4000).then(() => store.set(key, true)));
  expect(await notesOf({ ...options, seeds: 2 })).toContain("Comparing: the store (8)");
});

test("accepts a crash of instances that collide at startup", async () => {
  const options = consumer((key, { store }) => store.set(key, true));
  const run = async (context: ProcessContext) => {
    if (context.name === "app-2" && !(await context.store.get("migrated"))) process.exit(1);
    await sleep(100).then(() => context.store.set("migrated", true));
    await (options.processes.app as (context: ProcessContext) => unknown)(context);
  };
  await simulateAndCompare({ ...options, processes: { app: { run, instances: 2 } }, seeds: 1 });
});

test("names the topics if the input goes to one that no group reads", async () => {
  const options = { ...consumer(() => {}), topics: { order: { input }, orders: {} } };
  await expect(simulateAndCompare(options)).rejects.toThrow("went to order, but the groups subscribe only to orders");
});

test("finds a UUID that refers to no row, and warns of databases that share their tables", async () => {
  const options = consumer(async (key, { store }) => {
    const client = new pg.Client(`postgres://app@localhost/${key < "order-4" ? "shop" : "pay"}`);
    await client.connect();
    const id = crypto.randomUUID();
    await client.query("INSERT INTO invoices VALUES ($1, $2) ON CONFLICT DO NOTHING", [id, key]);
    await client.end();
    await store.set(key, id);
  });
  const postgres = { setup: "CREATE TABLE invoices (id uuid PRIMARY KEY, order_id text UNIQUE)" };
  await expect(simulateAndCompare({ ...options, postgres })).rejects.toThrow(
    /- .*<row-uuid>[\s\S]*\+ .*<uuid>[\s\S]*databases pay and shop share their tables/,
  );
});
