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
  await expect(simulateAndCompare(options)).rejects.toThrow(/^Seed 1 cannot be compared: the input has no effect/);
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

test("names a time in an unknown format, lists masked fields, and warns of an unknown ignored name", async () => {
  const options = consumer((key, { store }) => store.set(key, { at: new Date(), minute: new Date().getMinutes() }));
  await expect(simulateAndCompare(options)).rejects.toThrow(/inconclusive[\s\S]*--ignore store.value.minute\n/);
  expect(await notesOf({ ...options, seeds: 1, ignore: ["store.value.minute", "stoer"] })).toMatch(
    /current times: store.value.at\n.*stoer matches nothing/,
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

/** Returns a service that gets one request per path, and responds with the status that `handle` returns. */
function server(paths: string[], handle: (path: string, context: ProcessContext) => Promise<number>, instances = 1) {
  const run = (context: ProcessContext) =>
    void createServer(async ({ url }, response) => response.writeHead(await handle(url!, context)).end()).listen(3000);
  const requests = { orders: { to: "api", input: paths.map((path) => ({ method: "POST", path })) } };
  return { ...QUICK, processes: { api: { run, instances } }, requests } satisfies ComparisonOptions;
}

async function execute({ postgresUrl }: ProcessContext, sql: string, values: unknown[] = []): Promise<void> {
  const client = new pg.Client(postgresUrl);
  await client.connect();
  await client.query(sql, values).finally(() => client.end());
}

const PATHS = input.map(({ key }) => `/${key}`);
/** Faults that the service sees as a failed call of `isInStock`. */
const STOCK = { http: { "http://stock": () => new Response() }, faults: ["httpErrors"] } as const;
const isInStock = async () => (await fetch("http://stock", { method: "POST" })).ok;

test("finds a lost request that was acknowledged with another status", async () => {
  const options = server(PATHS, async (path, { store }) => {
    if (!(await isInStock())) return 202;
    await store.set(path, true);
    return 201;
  });
  await expect(simulateAndCompare({ ...options, ...STOCK })).rejects.toThrow("the store lacks");
});

test("does not accept the crash of one of several instances that has served a request", async () => {
  const handle = async (path: string, { store }: ProcessContext) => {
    await store.set(path, true);
    if (path === PATHS.at(-1)) setTimeout(() => process.exit(3), 100);
    return 201;
  };
  await expect(simulateAndCompare(server(PATHS, handle, 2))).rejects.toThrow("crashes without any fault");
});

/** Returns a service whose input names a serial id, and that uses up an id before it responds with `status`. */
const failingWith = (status: number): ComparisonOptions => ({
  ...server([...PATHS, "/pay"], async (path, context) => {
    if (path === "/pay") await execute(context, "UPDATE orders SET paid = true WHERE id = 7");
    else if (await isInStock()) await execute(context, "INSERT INTO orders (name) VALUES ($1)", [path]);
    else return execute(context, "SELECT nextval('orders_id_seq')").then(() => status);
    return 200;
  }),
  ...STOCK,
  postgres: { setup: "CREATE TABLE orders (id serial, name text, paid boolean)" },
  seeds: 6,
});

test("is inconclusive if the input names a serial id that has shifted", async () => {
  await expect(simulateAndCompare(failingWith(500))).rejects.toThrow(/of 6 seeds could not.*--allow-inconclusive/);
});

test("only warns of inconclusive seeds if they are allowed", async () => {
  const { warnings } = await simulateAndCompare({ ...failingWith(500), allowInconclusive: true });
  expect(warnings.join("\n")).toMatch(/is inconclusive.*\d with status 500.*SIMULATION_SEED=\d/);
});

test("finds a lost row although serial ids have shifted", async () => {
  await expect(simulateAndCompare(failingWith(200))).rejects.toThrow("table orders lacks");
});

test.each([
  ["UUID", () => crypto.randomUUID()],
  ["short id", () => Math.random().toString(36).slice(2)],
])("accepts a repeated event with a new %s, unless it should name a row of its producer", async (_, createId) => {
  const insert = (context: ProcessContext, id: string, key: string) =>
    execute(context, "INSERT INTO invoices VALUES ($1, $2) ON CONFLICT DO NOTHING", [id, key]);
  const publisher = (inserts: boolean): ComparisonOptions => ({
    ...consumer(async (key, context) => {
      const id = createId();
      if (inserts) await insert(context, id, key);
      const producer = new Kafka({ brokers: context.brokers, logLevel: logLevel.NOTHING }).producer();
      await producer.connect();
      await producer.send({ topic: "events", messages: [{ key, value: id }] });
      await producer.disconnect();
    }),
    topics: { orders: { input }, events: {} },
    postgres: { setup: "CREATE TABLE invoices (id text PRIMARY KEY, order_id text UNIQUE)" },
    seeds: 5,
  });
  async function run(context: ProcessContext) {
    const consumer = new Kafka({ brokers: context.brokers, logLevel: logLevel.NOTHING }).consumer({ groupId: "down" });
    await consumer.subscribe({ topic: "events", fromBeginning: true });
    await consumer.run({ eachMessage: ({ message }) => insert(context, `${message.value}`, `${message.key}`) });
  }
  const options = publisher(false);
  const processes = { ...options.processes, down: { run, faults: false } };
  expect((await simulateAndCompare({ ...options, processes })).repeated).toMatchObject([{ topic: "events" }]);
  await expect(simulateAndCompare(publisher(true))).rejects.toThrow(/topic events has \d+ unexpected record/);
});

test("decodes the records that a service adds to its input topic, and warns of requests that always fail", async () => {
  const fields = ["token", "total"].map((name) => ({ name, type: "int" }));
  const schema = JSON.stringify({ type: "record", name: "Total", fields });
  const options = server(["/orders", "/typo"], async (path, { brokers, schemaRegistry }) => {
    if (path === "/typo") return 404;
    const headers = { "content-type": "application/json" };
    await fetch(`${schemaRegistry}/subjects/t/versions`, { method: "POST", headers, body: JSON.stringify({ schema }) });
    const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
    await producer.connect();
    const value = Buffer.from([0, 0, 0, 0, 1, Math.floor(128 * Math.random()), 2]);
    await producer.send({ topic: "orders", messages: [{ value }] });
    return 201;
  });
  expect(await notesOf({ ...options, topics: { orders: { input } }, faults: false, seeds: 1 })).toMatch(
    /topic orders \(1\)\n.*refer to: orders.value.token\n.*1 of 2 requests.*POST \/typo, got 404/,
  );
});

test("finds a service that responds with 400 forever, although its last request succeeds", async () => {
  const broken = new WeakSet<ProcessContext>();
  const options = server([...PATHS, "/health"], async (path, context) => {
    if (path === "/health") return 200;
    if (!(await isInStock())) broken.add(context);
    if (broken.has(context)) return 400;
    await context.store.set(path, true);
    return 201;
  });
  await expect(simulateAndCompare({ ...options, ...STOCK })).rejects.toThrow(
    /does not recover[\s\S]*400 instead of 201/,
  );
});

test("warns of an input topic that no group reads, although other input has an effect", async () => {
  const options = consumer((key, { store }) => store.set(key, true));
  const topics = { orders: { input }, order: { input } };
  expect(await notesOf({ ...options, topics, faults: false, seeds: 1 })).toContain("The input went to order, but");
});

test("warns of requests that get a 4xx status only with faults", async () => {
  const options = server(PATHS, async (path, { store }) => {
    if (!(await isInStock())) return 404;
    await store.set(path, true);
    return 201;
  });
  const { warnings } = await simulateAndCompare({ ...options, ...STOCK, seeds: 4 });
  expect(warnings.join("\n")).toMatch(/got a 4xx status.*\d with status 404/);
});
