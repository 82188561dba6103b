/** @module-tag long */
import dns from "node:dns";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import tls from "node:tls";
import { inspect, promisify } from "node:util";
import { Kafka, logLevel } from "kafkajs";
import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { type ComparisonOptions, type ProcessContext, readInput, simulate, simulateAndCompare } from "../index.ts";
import { withCommandAdvice } from "./command-advice.ts";

const MAIL = "https://mail.example.com";
const input = Array.from({ length: 4 }, (_, n) => ({ key: `order-${n}`, value: "paid" }));
const ONCE = { seeds: 1, faults: false, durationMs: 100, stableMs: 100, settleMs: 5000 } as const;

function consumer(handle: (key: string, context: ProcessContext) => unknown): ComparisonOptions {
  async function app(context: ProcessContext) {
    const kafka = new Kafka({ brokers: context.brokers, logLevel: logLevel.NOTHING });
    const consumer = kafka.consumer({ groupId: "app", sessionTimeout: 6000, heartbeatInterval: 1000 });
    await consumer.subscribe({ topic: "orders", fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void (await handle(`${message.key}`, context)) });
  }
  return { ...ONCE, topics: { orders: { partitions: 1, input } }, processes: { app }, responses: [{ url: MAIL }] };
}

function send(to: string, headers: Record<string, string> = {}): Promise<Response> {
  const body = JSON.stringify({ to, id: crypto.randomUUID(), at: new Date(), token: Math.random() });
  return fetch(`${MAIL}/send`, { method: "POST", headers, body });
}

async function query({ postgresUrl }: ProcessContext, sql: string, values: unknown[]): Promise<void> {
  const client = new pg.Client(postgresUrl);
  await client.connect();
  await client.query(sql, values).finally(() => client.end());
}

test("reports a lost request", async () => {
  const options = { ...consumer((key) => send(key)), faults: ["httpErrors"], seeds: 5 } as const;
  await expect(simulateAndCompare(options)).rejects.toThrow(/mail.example.com lacks \d expected request/);
});

test("reports a repeated request, unless it has the same idempotency key", async () => {
  const retrying = (headersOf: (key: string) => Record<string, string>): ComparisonOptions => ({
    ...consumer(async (key) => {
      for (;;) if (await send(key, headersOf(key)).catch(() => false)) return;
    }),
    faults: ["httpLostResponses"],
    seeds: 3,
  });
  await expect(simulateAndCompare(retrying(() => ({ "idempotency-key": crypto.randomUUID() })))).rejects.toThrow(
    /body.to: order-\d.*instead of 1/,
  );
  const { runs } = await simulateAndCompare(retrying((key) => ({ "idempotency-key": key })));
  expect(runs.some(({ faults }) => faults > 0)).toBe(true);
});

test("does not compare the requests that a service also sends without input", async () => {
  const options = consumer((key) => send(key));
  const processes = { ...options.processes, login: () => fetch(`${MAIL}/login`, { method: "POST" }) };
  const lines: string[] = [];
  await simulateAndCompare({ ...options, processes, onProgress: (line) => lines.push(line) });
  expect(lines.join("\n")).toMatch(/Comparing: https:\/\/mail.example.com \(4\)[\s\S]*also gets without any input/);
});

test("is inconclusive if the input causes a request that the service also sends without input", async () => {
  const flush = () => fetch(`${MAIL}/flush`, { method: "POST" });
  const options = consumer((key) => send(key).then(flush));
  await expect(simulateAndCompare({ ...options, processes: { ...options.processes, flush } })).rejects.toThrow(
    /inconclusive.*\n.*path: \/flush.*also sends without any input/,
  );
});

test.each([
  ["https://a.example.com/x", "--http https://a.example.com\n"],
  ["http://a'b:8081/x", "--http 'http://a'\\''b:8081'\n"],
  [`${MAIL}/$(id)`, `--http 'GET ${MAIL}/$(id)'\n`],
])("prints the flag for %s", async (url, flag) => {
  const options = { ...consumer(() => fetch(url)), responses: [{ url: `${MAIL}/send` }] };
  expect(await simulateAndCompare(options).catch(({ message }) => withCommandAdvice(message))).toContain(flag);
});

test.each<[string, (key: string) => unknown, string]>([
  ["throws", () => Promise.reject(new Error("no")), "never committed it"],
  ["stops the consumer", () => Promise.reject(new TypeError("no")), "never committed it"],
  ["logs an error", () => console.error(new Error("no")), "4 times, app-1 logged: Error: no"],
])("does not pass a handler that %s for every input", async (_, fail, cause) => {
  const options = consumer((key, { store }) => store.set(key, true).then(() => fail(key)));
  await expect(simulateAndCompare({ ...options, settleMs: 30_000 })).rejects.toThrow(
    new RegExp(`fails for 4 of 4 inputs.*\n.*${cause}`),
  );
});

test("does not pass SQL that fails for most inputs, and warns if it fails for few", async () => {
  const failingFrom = (first: string): ComparisonOptions => ({
    ...consumer((key, context) => query(context, "INSERT INTO done VALUES ($1)", [key]).catch(() => {})),
    postgres: { setup: `CREATE TABLE done (id text CHECK (id < '${first}'))` },
  });
  await expect(simulateAndCompare(failingFrom("order-1"))).rejects.toThrow(/3 of 4 inputs.*\n.*23514/);
  expect((await simulateAndCompare(failingFrom("order-3"))).warnings.join()).toMatch(/1 of 4 inputs.*23514/);
  const { warnings } = await simulateAndCompare({ ...failingFrom("order-1"), allowErrors: true });
  expect(warnings.join()).toContain("3 of 4 inputs");
});

test("loads the output of pg_dump, and compares the long numbers in JSON columns", async () => {
  const setup = `\\restrict abc
SET transaction_timeout = 0;
SELECT pg_catalog.set_config('search_path', '', false);
CREATE EXTENSION IF NOT EXISTS pg_stat_statements WITH SCHEMA public;
COMMENT ON EXTENSION pg_stat_statements IS 'statistics';
CREATE TABLE public.done (id text, data jsonb);
ALTER TABLE public.done OWNER TO app;
GRANT SELECT ON TABLE public.done TO "Read Only";
GRANT SELECT ON TABLE public.pg_stat_statements_info TO "Read Only";
\\unrestrict abc`;
  const options = consumer(async (key, context) => {
    const data = `{"id": 185012345678901234${(await fetch(MAIL, { method: "POST" })).ok ? 1 : 2}}`;
    await query(context, "INSERT INTO done VALUES ($1, $2)", [key, data]);
  });
  await expect(
    simulateAndCompare({ ...options, postgres: { setup }, faults: ["httpErrors"], seeds: 5 }),
  ).rejects.toThrow("data.id: 1850123456789012342");
  await expect(simulateAndCompare({ ...options, postgres: { setup: "CREATE EXTENSION postgis" } })).rejects.toThrow(
    /"postgis" is not available.*The simulator has btree_gin/,
  );
  await expect(
    simulateAndCompare({ ...options, postgres: { setup: "CREATE DATABASE shop;\n\\connect shop\n" } }),
  ).rejects.toThrow("pg_dump -s, without -C");
});

test("resolves the simulated hosts to addresses that connect, also with TLS", async () => {
  async function app({ brokers, store }: ProcessContext) {
    const [broker] = await dns.promises.resolve4(brokers[0]!.split(":")[0]!);
    const [alias] = await promisify(dns.resolve4)("Kafka");
    await Promise.all([once(connect(9092, broker), "connect"), once(connect(29092, alias), "connect")]);
    const { address } = await promisify(dns.lookup)("mail.example.com");
    const socket = tls.connect({ host: address, port: 443 }, () => socket.write("GET /a HTTP/1.0\r\n\r\n"));
    await store.set("response", await text(socket));
  }
  await simulate({
    ...ONCE,
    processes: { app },
    aliases: { "kafka:29092": "kafka" },
    http: { [MAIL]: ({ url }) => new Response(url) },
    check: ({ store }) => expect(store.get("response")).toContain(`${MAIL}/a`),
  });
});

test("an entry point gets its environment files, its preloads and a binary request", async () => {
  const cwd = mkdtempSync(join(tmpdir(), "chronik-entry-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, ".env"), Buffer.from('\ufeffA="größe" # comment\r\nB=file\r\n', "utf16le"));
  writeFileSync(join(cwd, "setup.cjs"), "globalThis.settings = [process.env.A, process.env.B];");
  writeFileSync(
    join(cwd, "main.cjs"),
    'require("http").createServer((request, response) => request.on("data", (bytes) => ' +
      "response.end([...settings, ...bytes].join()))).listen(3000);",
  );
  await simulate({
    ...ONCE,
    processes: { api: { entry: "main.cjs", cwd, envFiles: [".env"], env: { B: "env" }, require: ["./setup.cjs"] } },
    requests: { all: { to: "api", input: [{ path: "/", bodyBytes: Buffer.of(0, 255) }] } },
    check: ({ requests }) => expect(requests("all")[0]!.response).toBe("größe,env,0,255"),
  });
});

test("only warns of a phrase in the log, and names the option that allows errors", async () => {
  const logging = (entry: unknown) => consumer((key) => send(key).then(() => console.log(key, entry)));
  const { warnings } = await simulateAndCompare(logging("could not find in cache, loading"));
  expect(warnings.join()).toMatch(/has errors.*could not find in cache/);
  await expect(simulateAndCompare(logging(new Error("no user info")))).rejects.toThrow(/--allow-errors.*allowErrors/);
});

test("does not pass if different requests have one idempotency key without faults", async () => {
  await expect(simulateAndCompare(consumer((key) => send(key, { "idempotency-key": "k" })))).rejects.toThrow(
    /reuses an idempotency key.*\n.*key k of POST https:.*\n.*order-0.*\n.*order-1/,
  );
});

test.each([
  ["one partition", 1, () => "all", true],
  ["the partition of one key", 3, (key: string) => key, true],
  ["independent partitions", 3, () => "all", false],
])("compares the last PUT only if it has an order: %s", async (_, partitions, lampOf, isOrdered) => {
  const input = Array.from({ length: 12 }, (_, n) => ({ key: `lamp-${n % 3}`, value: `${n}` }));
  let hasFaults = false;
  const urls: string[] = [];
  const options: ComparisonOptions = {
    ...consumer(async (key) => {
      const url = `${MAIL}/${lampOf(key)}`;
      const body = urls.filter((each) => each === url).length % 2 === 0 ? "on" : "off";
      urls.push(url);
      if (!hasFaults || urls.length < input.length) await fetch(url, { method: "PUT", body });
    }),
    topics: { orders: { partitions, input } },
    durationMs: 20_000,
    beforeRun: () => void urls.splice(0),
    onProgress(line) {
      hasFaults ||= line.startsWith("Running seed");
    },
  };
  const outcome = await simulateAndCompare(options).then(() => "passed", String);
  expect(outcome).toMatch(
    isOrdered ? /The last PUT or DELETE of \S+ is .*body: on.* instead of .*body: off/ : "passed",
  );
});

function directoryWith(files: Record<string, string>): string {
  const directory = mkdtempSync(join(tmpdir(), "chronik-entry-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return directory;
}

test("a check reads a parsed body, and the service gets its exact digits", async () => {
  const json = '{"id":"a","prices":[10.50,1.0],"user":1850123456789012341}';
  const cwd = directoryWith({
    "input.jsonl": `{"path":"/","body":${json}}`,
    "main.cjs": 'require("http").createServer((request, response) => request.pipe(response)).listen(3000);',
  });
  await simulate({
    ...ONCE,
    ...readInput(join(cwd, "input.jsonl"), { to: "api" }),
    processes: { api: { entry: "main.cjs", cwd } },
    check: ({ requests }) =>
      expect(requests("api")).toMatchObject([{ body: { id: "a", prices: [10.5, 1] }, response: json }]),
  });
});

test.each<[string, Partial<ComparisonOptions>, RegExp]>([
  ["a difference", { faults: ["httpErrors"], seeds: 20 }, /body.key: "\$KEY".*path: \/\$HOOK.*query.key: "\$KEY"/],
  ["an unknown origin", { responses: [] }, /--http https:\/\/mail.example.com\n/],
  ["an unknown route", { responses: [{ url: `${MAIL}/a` }] }, /--http 'POST https:\/\/mail.example.com\/\*'\n/],
])("keeps the values of environment files out of the report of %s", async (_, options, expected) => {
  const cwd = directoryWith({
    ".env": `ORIGIN=${MAIL}\nHOOK=${MAIL}/hooks/SECRET0123456789\nKEY=SECRET/+=${"k".repeat(60)}`,
    "main.cjs": `const { HOOK, KEY } = process.env;
      require("http").createServer(async (request, response) => {
        response.end();
        console.log("x".repeat(165), "could not cache", KEY);
        const body = JSON.stringify({ key: KEY, to: request.url.slice(1) });
        await fetch(HOOK + "?key=" + encodeURIComponent(KEY), { method: "POST", body });
      }).listen(3000);`,
  });
  const lines: string[] = [];
  const error = await simulateAndCompare({
    ...ONCE,
    processes: { api: { entry: "main.cjs", cwd, envFiles: [".env"] } },
    requests: { all: { to: "api", input: input.map(({ key }) => ({ path: `/${key}` })) } },
    responses: [{ url: MAIL }],
    timeline: join(cwd, "timeline.html"),
    onProgress: (line) => lines.push(line),
    ...options,
  }).catch((error) => error);
  expect(withCommandAdvice(error.message)).toMatch(expected);
  expect([inspect(error, { depth: null }), ...lines].join("\n")).not.toContain("SECRET");
  expect(readFileSync(join(cwd, "timeline.html"), "utf8")).not.toContain("SECRET");
});

test("compares the bytes of headers, and each value of a repeated header in order", async () => {
  let hasFaults = false;
  async function app({ brokers }: ProcessContext) {
    const producer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).producer();
    await producer.connect();
    const all = hasFaults ? [Buffer.of(0xff), ["b", "z"], ["y", "x"]] : [Buffer.of(0xfe), ["a", "z"], ["x", "y"]];
    await producer.send({ topic: "out", messages: all.map((h) => ({ value: "v", headers: { h } })) });
  }
  const onProgress = (line: string) => {
    hasFaults ||= line.startsWith("Running seed");
  };
  await expect(simulateAndCompare({ ...ONCE, topics: { out: {} }, processes: { app }, onProgress })).rejects.toThrow(
    /lacks 3 expected records[\s\S]*headers.h: 0xfe/,
  );
});

test("does not list a service that only gets GET requests as compared, unless they have an effect", async () => {
  const options = consumer((key, { store }) => fetch(`${MAIL}/?to=${key}`).then(() => store.set(key, true)));
  const lines: string[] = [];
  const { warnings } = await simulateAndCompare({ ...options, onProgress: (line) => lines.push(line) });
  expect(lines).toContain("Comparing: the store (4)");
  expect(warnings.join()).toMatch(/treated as reads.*--compare-get https:/);
  await expect(
    simulateAndCompare({ ...options, compareGet: [MAIL], faults: ["httpErrors"], seeds: 5 }),
  ).rejects.toThrow(/mail.example.com lacks \d expected request/);
});

test("does not pass if the number of requests varies without faults, unless they are ignored", async () => {
  const options = consumer(async (key, { store }) => {
    for (let count = Math.random() * 5; count > 0; count--) await send(key);
    await store.set(key, true);
  });
  await expect(simulateAndCompare(options)).rejects.toThrow(/number of HTTP requests[\s\S]*--ignore https:/);
  expect((await simulateAndCompare({ ...options, ignore: [MAIL] })).warnings).toEqual([]);
});

/** Runs a handler that behaves differently once the runs without faults are over. */
function changing(setup: string, handle: (key: string, context: ProcessContext, isChanged: boolean) => unknown) {
  let isChanged = false;
  const onProgress = (line: string) => {
    isChanged ||= line.startsWith("Running seed");
  };
  const options = consumer((key, context) => handle(key, context, isChanged));
  return simulateAndCompare({ ...options, postgres: { setup }, onProgress });
}

test("finds a foreign key that refers to another row, and accepts one that has only shifted", async () => {
  const setup = `CREATE TABLE orders (id serial PRIMARY KEY, name text);
    CREATE TABLE lines (id bigserial PRIMARY KEY, order_id int REFERENCES orders, name text)`;
  const insert = (context: ProcessContext, key: string, id: string) =>
    query(context, "INSERT INTO orders (name) VALUES ($1)", [key]).then(() =>
      query(context, `INSERT INTO lines (order_id, name) SELECT ${id}(id), $1 FROM orders`, [key]),
    );
  await changing(setup, async (key, context, isChanged) => {
    if (isChanged) await query(context, "SELECT nextval('orders_id_seq')", []);
    await insert(context, key, "max");
  });
  await expect(
    changing(setup, (key, context, isChanged) => insert(context, key, isChanged ? "min" : "max")),
  ).rejects.toThrow("lines.order_id does not match orders.id");
});

test.each([
  ["UUIDs that all runs have", "uuid", "md5($2)::uuid"],
  ["microseconds", "timestamptz", "'2020-01-01Z'::timestamptz + length($2) * interval '1 microsecond'"],
  ["today and tomorrow", "date", "'2023-11-13'::date + length($2)"],
])("compares %s", async (_, type, value) => {
  const outcome = changing(
    `CREATE TABLE done (name text, value ${type}, at timestamptz DEFAULT now())`,
    (key, context, isChanged) =>
      query(context, `INSERT INTO done VALUES ($1, ${value})`, [key, isChanged ? "xx" : "x"]),
  );
  await expect(outcome).rejects.toThrow("only in done.value.");
});

test("keeps the values of environment files out of the names in the timeline and a suggested command", async () => {
  const cwd = directoryWith({
    ".env": "NAME=SECRET0123456789",
    "main.cjs": `const { NAME } = process.env;
      const { Kafka } = require(${JSON.stringify(createRequire(import.meta.url).resolve("kafkajs"))});
      const kafka = new Kafka({ brokers: ["localhost:9092"], logLevel: 0 });
      const consumer = kafka.consumer({ groupId: NAME });
      const eachMessage = async () => require("child_process").execSync("no-such-migrator " + NAME);
      kafka.admin().createTopics({ topics: [{ topic: NAME }] }).catch(() => {});
      consumer.subscribe({ topic: "orders", fromBeginning: true }).then(() => consumer.run({ eachMessage }));`,
  });
  const timeline = join(cwd, "timeline.html");
  const processes = { app: { entry: "main.cjs", cwd, envFiles: [".env"] } };
  const { message } = await simulateAndCompare({ ...consumer(() => {}), processes, timeline }).catch((error) => error);
  expect(withCommandAdvice(message)).toContain("--skip-command 'no-such-migrator *'\n");
  expect(readFileSync(timeline, "utf8")).toContain("in group $NAME");
  expect(message + readFileSync(timeline, "utf8")).not.toContain("SECRET");
});

test("an outage of a stand-in outlasts a few retries, but not endless ones", async () => {
  const retrying = (attempts: number): ComparisonOptions => ({
    ...consumer(async (key) => {
      for (let count = 0; count < attempts; count++) if ((await send(key)).ok) return;
    }),
    faults: ["httpErrors"],
    seeds: 3,
  });
  await expect(simulateAndCompare(retrying(10))).rejects.toThrow(/lacks \d expected request[\s\S]*503 for up to/);
  await simulateAndCompare(retrying(Infinity));
});

test("the boundary of a form depends only on the seed", async () => {
  const options = consumer((key) => {
    const body = new FormData();
    body.set("file", new Blob([key]), "a.pdf");
    return fetch(MAIL, { method: "POST", body });
  });
  expect(await simulateAndCompare(options)).toMatchObject({ ignored: [], warnings: [] });
});

test("warns if most inputs cause output on standard error", async () => {
  const options = consumer((key) => (key === "order-0" ? send(key) : console.error("Invalid order", key)));
  expect((await simulateAndCompare(options)).warnings.join()).toContain("3 times, app-1 wrote to standard error: Inv");
});

async function poll(): Promise<void> {
  while (await fetch(`${MAIL}/job`)) await new Promise((resolve) => setTimeout(resolve, 100));
}

test.each([
  ["polls a fixed response", { ...consumer(poll), settleMs: 20_000 }, `--http 'GET ${MAIL}/job 200`],
  ["has only ignored results", { ...consumer((key) => send(key)), ignore: [MAIL] }, `results in ${MAIL} are ignored`],
])("does not blame the input if the service %s", async (_, options, advice) => {
  const report = await simulateAndCompare(options).catch(String);
  expect(report).toContain(advice);
  expect(report).not.toContain("input topics");
});
