/** @module-tag long */

import { expect, test } from "vitest";
import { RequestBudget } from "../src/api/request-budget.ts";
import { MemorySchemaLog, type SchemaLog, type SchemaTask, SchemaTaskRunner } from "../src/index.ts";
import { fixed, serve, serveWith } from "./serve.ts";

/** A registry whose comparisons wait until the test continues them. */
async function withHeldComparison() {
  const runner = new SchemaTaskRunner();
  const held = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  const runTask = async (task: SchemaTask) => {
    if (task.writer) {
      held.resolve();
      await released.promise;
    }
    return runner.run(task);
  };
  return { send: await serveWith({ runTask }), held: held.promise, release: released.resolve };
}

test("a slow check holds up only new versions of its subject, and is decided on the state at its end", async () => {
  const { send, held, release } = await withHeldComparison();
  await send("POST /subjects/a/versions", { schema: '"int"' });
  const slow = send("POST /subjects/a/versions", { schema: '"long"' });
  await held;
  expect(await send("GET /schemas/ids/1")).toMatchObject({ schema: '"int"' });
  expect(await send("POST /subjects/b/versions", fixed(1))).toMatchObject({ id: 2 });
  expect(await send("POST /subjects/a/versions", { schema: '{"type":"int"}' })).toMatchObject({ id: 1 });
  await send("PUT /config/a", { compatibility: "FULL" });
  release();
  expect(String(await slow)).toMatch(/^409/);
});

test("concurrent registrations in one subject are each checked once, also after rejected ones", async () => {
  const runner = new SchemaTaskRunner();
  let checks = 0;
  const send = await serveWith({
    async runTask(task) {
      if (task.writer) checks++;
      await new Promise((resolve) => setTimeout(resolve, 5));
      return runner.run(task);
    },
  });
  const register = (size: number, doc: string) =>
    send("POST /subjects/a/versions", { schema: JSON.stringify({ type: "fixed", name: "F", size, doc }) });
  await register(1, "first");
  await Promise.all(Array.from({ length: 40 }, (_, index) => register(1 + (index % 2), `${index}`)));
  expect(await send("GET /subjects/a/versions")).toHaveLength(21);
  expect(checks).toBe(40);
});

test("an aborted check of a stored schema does not count as an invalid schema", async () => {
  const runner = new SchemaTaskRunner();
  const send = await serveWith({
    runTask: async (task) => (task.schema.source.isStored ? { aborted: "too slow" } : runner.run(task)),
  });
  await send("POST /subjects/a/versions", fixed(1));
  expect(await send("POST /subjects/a/versions", fixed(2))).toBe(50002);
});

test("a known id is served while the log is unavailable", async () => {
  const memory = new MemorySchemaLog();
  let reads = Number.POSITIVE_INFINITY;
  const log: SchemaLog = {
    read: (offset) => (reads-- > 0 ? memory.read(offset) : Promise.reject(new Error("no leader"))),
    append: (records, expected) => memory.append(records, expected),
  };
  const send = await serve(log);
  await send("POST /subjects/a/versions", fixed(1));
  // The failure to read this write back makes the state outdated.
  reads = 1;
  await send("PUT /config", { compatibility: "NONE" });
  expect(await send("GET /schemas/ids/1")).toMatchObject(fixed(1));
  expect(await send("GET /schemas/ids/2")).toBe(50001);
});

test("a body with too many values is rejected before it is parsed", async () => {
  const send = await serve();
  expect(await send("POST /subjects/a/versions", { ...fixed(1), references: Array(10_001).fill(0) })).toBe(413);
  expect(await send("POST /subjects/a", { schema: `\\",${",".repeat(100_001)}` })).toBe(42201);
});

test("large requests share a budget, which small ones do not need", () => {
  const budget = new RequestBudget();
  const [first, second, small] = [budget.open(), budget.open(), budget.open()];
  first.charge(100_000_000);
  expect(() => second.charge(100_000)).toThrow("too many requests");
  small.charge(30_000);
  first.release();
  second.charge(100_000);
  for (let count = 2; count < 2048; count++) budget.open();
  expect(() => budget.open()).toThrow("too many requests");
});

test("a list that repeats a large schema too often is rejected, and can be read in parts", async () => {
  const version = (subject: string) => ({
    key: Buffer.from(JSON.stringify({ keytype: "SCHEMA", subject, version: 1, magic: 1 })),
    value: Buffer.from(JSON.stringify({ id: 1, schema: "x".repeat(4_000_000) })),
  });
  const send = await serve(new MemorySchemaLog(Array.from({ length: 17 }, (_, index) => version(`s${index}`))));
  expect(await send("GET /schemas")).toBe(422);
  expect(await send("GET /schemas?offset=16")).toHaveLength(1);
});

test("neither a foreign record nor the highest possible id uses up the ids", async () => {
  const foreign = { key: Buffer.from("k"), value: Buffer.from('{"id":1999999999,"item":"order"}') };
  const send = await serve(new MemorySchemaLog([foreign]));
  await send("PUT /mode/imported", { mode: "IMPORT" });
  await send("POST /subjects/imported/versions", { ...fixed(1), id: 2 ** 31 - 1 });
  expect(await send("POST /subjects/a/versions", fixed(2))).toMatchObject({ id: 1 });
  await send("POST /subjects/imported/versions", { ...fixed(3), id: 2_000_000_000 });
  expect(await send("POST /subjects/b/versions", fixed(4))).toMatchObject({ id: 2_000_000_001 });
  expect(await send("POST /subjects/c/versions", fixed(5))).toMatchObject({ id: 2_000_000_002 });
});

test("a configuration with only unknown settings is rejected", async () => {
  expect(await (await serve())("PUT /config/a", { compatability: "FULL" })).toBe(42203);
});

test("a full registry adds nothing until something is deleted", async () => {
  const send = await serveWith({ storedBytesMax: 100_000 });
  await send("PUT /config/a", { compatibility: "NONE", defaultMetadata: { properties: { a: "x".repeat(10_000) } } });
  const register = (size: number) => send("POST /subjects/a/versions", fixed(size));
  expect([await register(1), await register(2), await register(3)]).toMatchObject([{ id: 1 }, { id: 2 }, 42205]);
  expect([await register(2), await send("PUT /config/b", { normalize: true })]).toMatchObject([{ id: 2 }, 42205]);
  expect([
    await send("DELETE /subjects/a/versions/1"),
    await send("DELETE /subjects/a/versions/1?permanent=true"),
  ]).toEqual([1, 1]);
  expect(await register(3)).toMatchObject({ id: 3 });
});

test("metadata is limited in a request, and after it is merged", async () => {
  const send = await serve();
  const sized = (name: string, thousands: number) => ({ properties: { [name]: "x".repeat(thousands * 1000) } });
  expect(await send("POST /subjects/a", { ...fixed(1), metadata: sized("a", 1250) })).toBe(413);
  await send("PUT /config", { defaultMetadata: sized("a", 200) });
  expect(await send("PUT /config", { overrideMetadata: sized("b", 50) })).toBe(413);
  expect(await send("POST /subjects/a/versions", { ...fixed(1), metadata: sized("b", 50) })).toBe(413);
  expect(await send("POST /subjects/a/versions", { ...fixed(1), metadata: sized("b", 49) })).toMatchObject({ id: 1 });
});

test("a version with as much metadata as Confluent stores can be imported and found", async () => {
  const send = await serve();
  const body = { ...fixed(1), metadata: { properties: { a: "x".repeat(2 ** 20) } } };
  await send("PUT /mode", { mode: "IMPORT" });
  await send("POST /subjects/a/versions", { ...body, id: 7 });
  await send("PUT /mode", { mode: "READWRITE" });
  for (const path of ["a", "a/versions"]) expect(await send(`POST /subjects/${path}`, body)).toMatchObject({ id: 7 });
});

test("the names of references and the defaults of rules count toward the limits", async () => {
  const send = await serve();
  const register = (body: object) => send("POST /subjects/b/versions", { schema: '"int"', ...body });
  await send("POST /subjects/a/versions", fixed(1));
  expect(await register({ references: [{ name: "n".repeat(250_000), subject: "a", version: 1 }] })).toBe(413);
  const domainRules = Array.from({ length: 1000 }, (_, at) => ({ name: `r${at}` }));
  expect(await register({ ruleSet: { domainRules } })).toBe(413);
});

test.each([
  ["inherit", { metadata: { properties: { a: "b" } } }],
  ["expand to", fixed(2)],
])("small requests that %s a large text count toward the budget", async (_, body) => {
  const text = JSON.stringify({ type: "fixed", name: "F", size: 1, doc: "x".repeat(4_000_000) });
  let isHolding = false;
  const send = await serveWith({
    async runTask({ question }) {
      if (isHolding && (question.kind === "digest" || question.kind === "incompatibilities"))
        await new Promise(() => {});
      return { value: question.kind === "text" ? text + " ".repeat(Number(isHolding)) : null };
    },
  });
  await send("POST /subjects/a/versions", { schema: text });
  isHolding = true;
  expect(await Promise.race(Array.from({ length: 18 }, () => send("POST /subjects/a/versions", body)))).toBe(429);
});

test("an overloaded authorizer is not an internal error", async () => {
  const authenticate = () => Promise.reject(Object.assign(new Error("busy"), { code: "overloaded" }));
  expect(await (await serveWith({ authorizer: { challenge: "Basic", authenticate } }))("GET /subjects")).toBe(429);
});
