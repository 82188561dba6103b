import { expect, test } from "vitest";
import { parseSchema } from "../src/formats/parse-schema.ts";
import { MemorySchemaLog, type SchemaLog, SchemaRegistry } from "../src/index.ts";
import { fixed, serve } from "./serve.ts";

const user = { schema: '["null","F"]', references: [{ name: "F", subject: "a", version: 1 }] };

test("registers, evolves, references and deletes schemas", async () => {
  const send = await serve();
  expect(await send("POST /subjects/a/versions", fixed(1))).toMatchObject({ id: 1, version: 1 });
  expect(await send("POST /subjects/a/versions", fixed(2))).toBe(40901);
  expect(await send("POST /subjects/a/versions", { schema: "{" })).toBe(42201);
  expect(await send("GET /config/a")).toBe(40408);
  expect(await send("PUT /config/a", { compatibility: "NONE" })).toEqual({ compatibility: "NONE" });
  expect(await send("POST /subjects/a/versions", fixed(2))).toMatchObject({ id: 2, version: 2 });
  expect(await send("POST /subjects/a", fixed(1))).toMatchObject({ id: 1, version: 1 });
  expect(await send("POST /subjects/b/versions", user)).toMatchObject({ id: 3 });
  expect(await send("GET /subjects/a/versions/1/referencedby")).toEqual([3]);
  expect(await send("DELETE /subjects/a")).toBe(42206);
  expect(await send("DELETE /subjects/b")).toEqual([1]);
  expect(await send("GET /schemas/ids/3")).toMatchObject(user);
  expect(await send("PUT /mode/c", { mode: "IMPORT" })).toEqual({ mode: "IMPORT" });
  expect(await send("POST /subjects/c/versions", { ...fixed(3), id: 1 })).toBe(42205);
  expect(await send("POST /subjects/c/versions", { ...fixed(3), id: 9 })).toMatchObject({ id: 9 });
});

test("does not issue an id again after permanent deletion, compaction and a restart", async () => {
  const log = new MemorySchemaLog();
  const send = await serve(log);
  await send("POST /subjects/a/versions", fixed(1));
  await send("DELETE /subjects/a");
  expect(await send("DELETE /subjects/a?permanent=true")).toEqual([1]);
  const latest = new Map((await log.read(0)).records.map((record) => [String(record.key), record]));
  const restarted = await serve(new MemorySchemaLog([...latest.values()].filter(({ value }) => value !== null)));
  expect(await restarted("GET /schemas/ids/1")).toBe(40403);
  expect(await restarted("POST /subjects/a/versions", fixed(2))).toMatchObject({ id: 2 });
});

test("three registries issue distinct ids although every second append reports a failure", async () => {
  const memory = new MemorySchemaLog();
  let appends = 0;
  const log: SchemaLog = {
    read: (offset) => memory.read(offset),
    async append(records, expected) {
      const isWritten = await memory.append(records, expected);
      if (appends++ % 2 === 0) throw new Error("connection lost");
      return isWritten;
    },
  };
  const nodes = [await serve(log), await serve(log), await serve(log)];
  const writes = Array.from({ length: 12 }, (_, n) => nodes[n % 3]!(`POST /subjects/s${n}/versions`, fixed(n + 1)));
  for (const [n, { id }] of ((await Promise.all(writes)) as { id: number }[]).entries()) {
    expect(await nodes[(n + 1) % 3]!(`GET /schemas/ids/${id}`)).toMatchObject(fixed(n + 1));
  }
});

test("enforces permissions, and rejects writes from web pages", async () => {
  const log = new MemorySchemaLog();
  const open = await serve(log);
  await open("POST /subjects/a/versions", fixed(1));
  expect(await open("POST /subjects/b/versions", fixed(1), { "content-type": "text/plain" })).toBe(415);
  expect(await open("DELETE /subjects/a", undefined, { origin: "http://page.example" })).toBe(40301);
  const send = await serve(log, {
    challenge: "Basic",
    authenticate: async ({ authorization }) =>
      authorization ? { filter: async (_, subjects) => subjects.filter((subject) => subject === "b") } : null,
  });
  const headers = { authorization: "b" };
  expect(await send("GET /subjects")).toBe(40101);
  expect(await send("GET /subjects", undefined, headers)).toEqual([]);
  expect(await send("GET /schemas/ids/1", undefined, headers)).toBe(40301);
  expect(await send("POST /subjects/b/versions", user, headers)).toBe(40301);
});

const record = (...fields: object[]) => ({ schema: JSON.stringify({ type: "record", name: "R", fields }) });
const protobuf = (schema: string) => ({ schemaType: "PROTOBUF", schema });

test.each([
  ["NONE", [true, true, true, true]],
  ["BACKWARD", [true, false, true, true]],
  ["BACKWARD_TRANSITIVE", [true, false, false, true]],
  ["FORWARD", [false, true, true, true]],
  ["FORWARD_TRANSITIVE", [false, true, true, false]],
  ["FULL", [false, false, true, true]],
  ["FULL_TRANSITIVE", [false, false, false, false]],
])("applies the compatibility level %s", async (compatibility, expected) => {
  const required = record({ name: "a", type: "int" });
  const optional = record({ name: "a", type: "int", default: 0 });
  const histories = [
    [required, record()],
    [record(), required],
    [record(), optional, required],
    [required, optional, record()],
  ];
  const send = await serve();
  await send("PUT /config", { compatibility });
  for (const [n, history] of histories.entries()) {
    for (const schema of history.slice(0, -1)) await send(`POST /subjects/s${n}/versions`, schema);
    const check = await send(`POST /compatibility/subjects/s${n}/versions`, history.at(-1));
    expect(check).toEqual({ is_compatible: expected[n] });
    const result = await send(`POST /subjects/s${n}/versions`, history.at(-1));
    expect(result).toEqual(expected[n] ? expect.objectContaining({ version: history.length }) : 40901);
  }
});

test("evolves Protobuf schemas with references", async () => {
  const send = await serve();
  await send("POST /subjects/money/versions", protobuf('syntax = "proto3"; message Money { int64 cents = 1; }'));
  const order = (fields: string) => ({
    ...protobuf(`syntax = "proto3"; import "money.proto"; message Order { ${fields} }`),
    references: [{ name: "money.proto", subject: "money", version: -1 }],
  });
  expect(await send("POST /subjects/a/versions", order("Money total = 1;"))).toMatchObject({
    schemaType: "PROTOBUF",
    references: [{ version: 1 }],
  });
  expect(await send("POST /subjects/a/versions", order("string total = 1;"))).toBe(40901);
  expect(await send("POST /subjects/a/versions", order("Money total = 1; bool paid = 2;"))).toMatchObject({ id: 3 });
  expect(await send("POST /subjects/a/versions", { ...order("Money total = 1;"), references: [] })).toBe(42201);
  expect(await send("POST /subjects/a/versions", fixed(1))).toBe(40901);
});

test("finds a Protobuf schema whether it is sent as text or as a descriptor", async () => {
  const [first, second] = ["message A { B b = 2; map<string, B> m = 0x1; }", "message B {}"];
  const text = protobuf(`syntax = "proto3"; package p; ${first} ${second}`);
  const descriptor = protobuf(parseSchema("PROTOBUF", { text: text.schema, references: [] }).format("serialized"));
  const send = await serve();
  for (const [subject, registered, other] of [["a", text, descriptor] as const, ["b", descriptor, text] as const]) {
    const { id } = (await send(`POST /subjects/${subject}/versions`, registered)) as { id: number };
    expect(await send(`POST /subjects/${subject}`, other)).toMatchObject({ id, version: 1 });
    expect(await send(`POST /subjects/${subject}/versions`, other)).toMatchObject({ id, version: 1 });
  }
  expect(await send("GET /schemas/ids/1?format=serialized")).toMatchObject(descriptor);
  // Records identify their message by its position.
  expect(await send("POST /subjects/a", protobuf(`syntax = "proto3"; package p; ${second} ${first}`))).toBe(40403);
});

test("applies a subject's policy to JSON Schema", async () => {
  const object = (properties: object) => ({
    schemaType: "JSON",
    schema: JSON.stringify({ type: "object", properties }),
  });
  const send = await serve();
  await send("POST /subjects/a/versions", object({}));
  const next = object({ name: { type: "string" } });
  expect(await send("POST /compatibility/subjects/a/versions/latest?verbose=true", next)).toEqual({
    is_compatible: false,
    messages: [expect.stringContaining("name")],
  });
  await send("PUT /config/a", { compatibilityPolicy: "LENIENT" });
  expect(await send("POST /subjects/a/versions", next)).toMatchObject({ version: 2, ...next });
});

test("gives equal schemas one id and GUID, and finds their live subjects", async () => {
  const log = new MemorySchemaLog();
  const send = await serve(log);
  const schema = { schema: '{"type":"array","items":{"type":"array","items":"int"}}' };
  const { guid } = (await send("POST /subjects/b/versions", schema)) as { guid: string };
  expect(await send("POST /subjects/a/versions", schema)).toMatchObject({ id: 1, guid });
  expect(await send(`GET /schemas/guids/${guid.toUpperCase()}`)).toMatchObject({ id: 1, ...schema });
  expect(await send(`GET /schemas/guids/${guid}/ids`)).toEqual([{ context: ".", id: 1 }]);

  const other = new SchemaRegistry({ log });
  expect(await other.subjectsOf({ id: 1 })).toEqual(["a", "b"]);
  await send("DELETE /subjects/a");
  expect(await other.subjectsOf({ guid: guid.toUpperCase() })).toEqual(["b"]);
  expect(await other.subjectsOf({ id: 2 })).toEqual([]);
  other.close();
  await expect(other.subjectsOf({ id: 1 })).rejects.toThrow("shutting down");
});

test("resolves an alias until it is removed", async () => {
  const send = await serve();
  await send("PUT /config/old", { alias: "new" });
  await send("POST /subjects/old/versions", fixed(1));
  expect(await send("GET /subjects")).toEqual(["new"]);
  expect(await send("GET /subjects/old/versions/latest")).toMatchObject({ subject: "new" });
  await send("PUT /config/old", { alias: "" });
  expect(await send("GET /subjects/old/versions")).toBe(40401);
});

test("ignores the order of properties only if it normalizes", async () => {
  const send = await serve();
  const reordered = { schemaType: "JSON", schema: '{"a":1,"b":2}' };
  await send("POST /subjects/a/versions", { schemaType: "JSON", schema: '{"b":2,"a":1}' });
  expect(await send("POST /subjects/a", reordered)).toBe(40403);
  expect(await send("POST /subjects/a?normalize=true", reordered)).toMatchObject({ id: 1 });
  await send("PUT /config", { normalize: true });
  expect(await send("POST /subjects/a", reordered)).toMatchObject({ id: 1 });
});

test("filters lists before it paginates them", async () => {
  const send = await serve();
  for (const subject of ["b", "a3", "a2", "a1"]) await send(`POST /subjects/${subject}/versions`, fixed(1));
  await send("DELETE /subjects/a1");
  expect(await send("GET /subjects?offset=1&limit=1")).toEqual(["a3"]);
  expect(await send("GET /subjects?subjectPrefix=a&deleted=true&limit=-1")).toEqual(["a1", "a2", "a3"]);
  expect(await send("GET /subjects?deletedOnly=true")).toEqual(["a1"]);
  expect(await send("GET /schemas?offset=2")).toMatchObject([{ subject: "b" }]);
  expect(await send("GET /schemas/ids/1/versions?limit=1")).toEqual([{ subject: "a2", version: 1 }]);
  expect(await send("GET /subjects?limit=many")).toBe(404);
});

test("merges and inherits metadata, and compares only within a compatibility group", async () => {
  const send = await serve();
  const major = (value: string) => ({ metadata: { properties: { major: value, owner: "client" } } });
  await send("PUT /config/a", {
    compatibilityGroup: "major",
    defaultMetadata: { properties: { major: "0", tier: "gold" } },
    overrideMetadata: { properties: { owner: "shop" } },
  });
  const stored = { version: 1, metadata: { properties: { major: "1", owner: "shop", tier: "gold" } } };
  expect(await send("POST /subjects/a/versions", { ...fixed(1), ...major("1") })).toMatchObject(stored);
  expect(await send("POST /subjects/a/versions", { ...fixed(1), ...major("1") })).toMatchObject(stored);
  expect(await send("POST /subjects/a/versions", fixed(2))).toBe(40901);
  expect(await send("POST /subjects/a/versions", { ...fixed(2), ...major("2") })).toMatchObject({ version: 2 });
  expect(await send("GET /subjects/a/metadata?key=major&value=1")).toMatchObject(stored);
  expect(await send("GET /subjects/a/metadata?key=major&value=3")).toBe(40403);
});

test("rejects changes in read-only mode, but still returns the id of a registered schema", async () => {
  const send = await serve();
  await send("POST /subjects/a/versions", fixed(1));
  await send("PUT /mode", { mode: "READONLY" });
  expect(await send("POST /subjects/a/versions", fixed(1))).toMatchObject({ id: 1 });
  expect(await send("POST /subjects/b/versions", fixed(1))).toBe(42205);
  expect(await send("DELETE /subjects/a")).toBe(42205);
  expect(await send("DELETE /subjects/a/versions/1")).toBe(42205);
  expect(await send("PUT /config/a", { compatibility: "NONE" })).toBe(42205);
  await send("PUT /mode/b", { mode: "READWRITE" });
  expect(await send("POST /subjects/b/versions", fixed(1))).toMatchObject({ id: 1 });
  await send("PUT /mode", { mode: "READONLY_OVERRIDE" });
  expect(await send("DELETE /subjects/b")).toBe(42205);
});

test("lets only a client with global permissions choose an id", async () => {
  const send = await serve(new MemorySchemaLog(), {
    challenge: "Basic",
    authenticate: async () => ({ filter: async (_, subjects) => subjects.filter((subject) => subject !== null) }),
  });
  expect(await send("PUT /mode/a", { mode: "IMPORT" })).toEqual({ mode: "IMPORT" });
  expect(await send("POST /subjects/a/versions", { ...fixed(1), id: 7 })).toBe(40301);
});

test("enforces its limits", { tags: "long" }, async () => {
  const send = await serve();
  const register = (body: object) => send("POST /subjects/a/versions", body);
  const padded = (mebibytes: number) => ({ schema: '"int"'.padEnd(mebibytes * 1024 * 1024 + 1) });
  expect(await register(padded(8))).toBe(413);
  expect(await register(padded(4))).toBe(42201);
  expect(await register({ ...user, references: Array(1001).fill(user.references[0]) })).toBe(42201);
  expect(await register({ ...fixed(1), metadata: { properties: { a: { nested: 1 } } } })).toBe(400);
  for (const subject of ["s".repeat(1025), "a%0Ab", ":.staging:a"]) {
    expect(await send(`POST /subjects/${subject}/versions`, fixed(1))).toBe(42208);
  }
  expect(await send(`POST /subjects/${"s".repeat(1024)}/versions`, fixed(1))).toMatchObject({ id: 1 });
  await send("PUT /mode/b", { mode: "IMPORT" });
  await send("POST /subjects/b/versions", { ...fixed(2), id: 2 ** 31 - 1 });
  expect(await send("POST /subjects/c/versions", fixed(3))).toMatchObject({ id: 2 });
});
