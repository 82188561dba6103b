/** The expectations in this file agree with Confluent Schema Registry 8.3.1, unless a test says otherwise. */
import { expect, test } from "vitest";
import { fixed, serve } from "./serve.ts";

const record = (count: number) => ({
  schema: JSON.stringify({
    type: "record",
    name: "R",
    fields: Array.from({ length: count }, (_, n) => ({ name: `f${n}`, type: "int", default: 0 })),
  }),
});
const metadata = (properties: object) => ({ metadata: { properties } });
const REGISTER = "POST /subjects/a/versions";

test.each([
  [{}, "91a92fec-5529-a309-7345-ae69aa611b1f"],
  [metadata({ team: "a", owner: "payments" }), "525233e8-d8e3-a131-2050-384e82f76e4a"],
  [{ metadata: { tags: { "Order.card": ["PII", "PCI", "PII"] } } }, "84efc3a3-0767-22b6-6c82-4c502a97645d"],
  [
    { ruleSet: { domainRules: [{ name: "r", type: "CEL", params: { 9: "a", 10: "b" }, disabled: true }] } },
    "a230a47f-480e-916b-5f75-b98511fedaa1",
  ],
])("derives the GUID of a schema with %j from its content", async (members, guid) => {
  const send = await serve();
  const schema = '{"type":"record","name":"Order","fields":[{"name":"card","type":"string"}]}';
  expect(await send(REGISTER, { schema, ...members })).toMatchObject({ guid });
});

test("inherits metadata, unless it is replaced or emptied", async () => {
  const send = await serve();
  await send(REGISTER, { ...record(1), ...metadata({ owner: "a" }) });
  expect(await send(REGISTER, record(2))).toMatchObject({ version: 2, ...metadata({ owner: "a" }) });
  expect(await send(REGISTER, record(2))).toMatchObject({ version: 2 });
  expect(await send(REGISTER, metadata({ owner: 7 }))).toMatchObject({ ...record(2), ...metadata({ owner: "7" }) });
  expect(await send("POST /subjects/a", record(2))).toMatchObject({ version: 3 });
  expect(await send("POST /subjects/a", record(1))).toBe(40403);
  expect(await send(REGISTER, { ...record(3), metadata: {} })).toHaveProperty("metadata", {});
  await send("PUT /config/a", { overrideMetadata: { properties: { owner: "c" } } });
  expect(await send(REGISTER, record(3))).toMatchObject({ version: 5, ...metadata({ owner: "c" }) });
});

test("numbers versions in confluent:version, but unlike Confluent adds none for a repeated request", async () => {
  const send = await serve();
  const numbered = (version: number) => ({ version, ...metadata({ owner: "a", "confluent:version": `${version}` }) });
  for (const _ of [1, 2]) {
    expect(await send(REGISTER, { ...record(1), ...metadata({ owner: "a" }), version: -1 })).toMatchObject(numbered(1));
  }
  for (const _ of [1, 2]) expect(await send(REGISTER, record(2))).toMatchObject(numbered(2));
  for (const _ of [1, 2]) expect(await send(REGISTER, { ...record(3), version: 3 })).toMatchObject(numbered(3));
  expect(await send(REGISTER, { ...record(4), version: 9 })).toBe(42201);
  expect(await send(REGISTER, { ...record(3), ...numbered(4) })).toMatchObject(numbered(4));
});

test("replaces the global configuration with a subject's, but unlike Confluent keeps the level", async () => {
  const send = await serve();
  await send("PUT /config", { compatibility: "FULL", compatibilityGroup: "major", normalize: true });
  expect(await send("PUT /config/a", { alias: "b" })).toEqual({ alias: "b" });
  expect(await send("PUT /config/a", { normalize: "false" })).toEqual({ alias: "b", normalize: false });
  expect(await send("PUT /config/a", { alias: null })).toEqual({ normalize: false });
  expect(await send("GET /config/a?defaultToGlobal=true")).toEqual({ compatibilityLevel: "FULL", normalize: false });
  await send(REGISTER, { ...fixed(1), ...metadata({ major: "1" }) });
  expect(await send(REGISTER, { ...fixed(2), ...metadata({ major: "2" }) })).toBe(40901);
});

test("keeps settings until the permanent deletion, and replaces a soft-deleted version with the same id", async () => {
  const send = await serve();
  await send("PUT /config/a", { compatibility: "NONE" });
  for (const size of [1, 2]) await send(REGISTER, fixed(size));
  await send("DELETE /subjects/a");
  expect(await send(REGISTER, fixed(1))).toMatchObject({ id: 1, version: 3 });
  expect(await send("GET /subjects/a/versions?deletedAsNegative=true")).toEqual([-2, 3]);
  expect(await send("GET /config/a")).toEqual({ compatibilityLevel: "NONE" });
  await send("DELETE /subjects/a");
  await send("DELETE /subjects/a?permanent=true");
  expect(await send("GET /config/a")).toBe(40408);
});

test("unlike Confluent, reads and permanently deletes the latest soft-deleted version", async () => {
  const send = await serve();
  for (const count of [1, 2]) await send(REGISTER, record(count));
  await send("DELETE /subjects/a/versions/latest");
  expect(await send("GET /subjects/a/versions/latest?deleted=true")).toMatchObject({ version: 1 });
  expect(await send("DELETE /subjects/a/versions/latest?permanent=true")).toBe(2);
  await send("DELETE /subjects/a/versions/latest");
  expect(await send("GET /subjects/a/versions/latest?deleted=true")).toMatchObject({ version: 1, deleted: true });
});

test("describes versions with Confluent's members", async () => {
  const send = await serve();
  const schema = { guid: expect.any(String), schemaType: "AVRO", ...fixed(1) };
  const stored = { ...schema, subject: "a", version: 1, ts: expect.any(Number), deleted: false };
  expect(await send(REGISTER, fixed(1))).toEqual({ ...schema, id: 1, version: 1 });
  expect(await send("GET /contexts/:.:/schemas/ids/1")).toEqual(stored);
  await send("PUT /config/b", { alias: "a" });
  expect(await send("GET /schemas?subjectPrefix=b&aliases=true")).toEqual([{ ...stored, id: 1, aliases: ["b"] }]);
  expect(await send("POST /compatibility/subjects/a/versions?verbose=true", { schema: "{" })).toEqual({
    is_compatible: false,
    messages: [expect.stringContaining("Invalid schema")],
  });
});
