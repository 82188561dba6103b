/** @module-tag long */

import { expect, test } from "vitest";
import { type LogRecord, MemorySchemaLog, SchemaRegistry } from "../src/index.ts";
import { fixed, serve } from "./serve.ts";

function record(key: object | string, value: object | string | null): LogRecord {
  const bytes = (part: object | string) => Buffer.from(typeof part === "string" ? part : JSON.stringify(part));
  return { key: bytes(key), value: value === null ? null : bytes(value) };
}

const schemaKey = (subject: string, version: number) => ({ keytype: "SCHEMA", subject, version, magic: 1 });

function version(subject: string, number: number, id: number, fields?: object, key?: object): LogRecord {
  const value = { subject, version: number, id, ...fixed(id), deleted: false, ...fields };
  return record(key ?? schemaKey(subject, number), value);
}

async function load(records: readonly LogRecord[]) {
  const log = new MemorySchemaLog(records);
  const errors: string[] = [];
  return { log, errors, send: await serve(log, undefined, ({ message }) => errors.push(message)) };
}

async function compact(log: MemorySchemaLog): Promise<LogRecord[]> {
  const { records } = await log.read(0);
  const latest = new Map(records.map((stored) => [String(stored.key), stored]));
  return records.filter((stored) => stored.value !== null && latest.get(String(stored.key)) === stored);
}

test("writes keys byte for byte as Confluent does", async () => {
  const { log, send } = await load([]);
  const { guid } = (await send("POST /subjects/a/versions", { schema: '{"type":"int"}' })) as { guid: string };
  const { ts } = (await send("GET /subjects/a/versions/1")) as { ts: number };
  await send("PUT /config", { compatibility: "FULL" });
  await send("PUT /mode/a", { mode: "READWRITE" });
  await send("DELETE /subjects/a");
  await send("DELETE /subjects/a?permanent=true");
  expect((await log.read(0)).records.map(({ key, value }) => `${key} ${value}`)).toEqual([
    '{"keytype":"SCHEMA","subject":"a","version":1,"magic":1} ' +
      `{"subject":"a","version":1,"id":1,"guid":"${guid}","schema":"\\"int\\"","deleted":false,"ts":${ts}}`,
    '{"keytype":"CONFIG","subject":null,"magic":0} {"compatibilityLevel":"FULL"}',
    '{"keytype":"MODE","subject":"a","magic":0} {"subject":"a","mode":"READWRITE"}',
    '{"keytype":"DELETE_SUBJECT","subject":"a","magic":0} {"subject":"a","version":1}',
    '{"keytype":"NOOP","subject":"__chronik_max_id","magic":0} {"id":1}',
    '{"keytype":"SCHEMA","subject":"a","version":1,"magic":1} null',
    '{"keytype":"DELETE_SUBJECT","subject":"a","magic":0} null',
    '{"keytype":"MODE","subject":"a","magic":0} null',
  ]);
});

test("loads another registry's records, and finds a schema that it formatted differently", async () => {
  const { send, errors } = await load([
    record({ keytype: "NOOP", magic: 0 }, null),
    record({ keytype: "CONFIG", subject: null, magic: 0 }, { compatibilityLevel: "FULL", alias: null }),
    version("a", 3, 40, { schema: '{ "type": "string" }', references: null, metadata: null, ts: 1 }),
    version("b", 1, 41),
    record({ keytype: "DELETE_SUBJECT", subject: "b", magic: 0 }, { subject: "b", version: 1 }),
    record({ keytype: "CLEAR_SUBJECT", subject: "b", magic: 0 }, { subject: "b" }),
  ]);
  expect(await send("GET /config")).toEqual({ compatibilityLevel: "FULL" });
  expect(await send("GET /subjects?deleted=true")).toEqual(["a"]);
  expect(await send("POST /subjects/a/versions", { schema: '"string"' })).toMatchObject({ id: 40, version: 3 });
  expect(await send("POST /subjects/c/versions", fixed(1))).toMatchObject({ id: 42 });
  expect(errors).toEqual([]);
});

test("loads a log in which compaction left only deletions", async () => {
  const { send, errors } = await load([
    version("a", 2, 7, { deleted: true }),
    record(schemaKey("b", 1), null),
    record({ keytype: "DELETE_SUBJECT", subject: "c", magic: 0 }, { subject: "c", version: 5 }),
    record({ keytype: "CONFIG", subject: "c", magic: 0 }, null),
  ]);
  expect(await send("GET /subjects")).toEqual([]);
  expect(await send("GET /schemas/ids/7")).toMatchObject(fixed(7));
  expect(await send("POST /subjects/a/versions", fixed(7))).toMatchObject({ id: 7, version: 3 });
  expect(await send("POST /subjects/c/versions", fixed(1))).toMatchObject({ id: 8, version: 1 });
  expect(await send("GET /subjects")).toEqual(["a", "c"]);
  expect(errors).toEqual([]);
});

test("deletes records with other key bytes, so that compaction does not bring them back", async () => {
  const { log, send } = await load([
    version("a", 1, 1, {}, { ...schemaKey("a", 1), seq: 0, node: 0 }),
    version("a", 2, 2, {}, { subject: "a", version: 2, magic: 1, keytype: "SCHEMA" }),
    record({ subject: "a", magic: 0, keytype: "CONFIG" }, { compatibilityLevel: "NONE" }),
  ]);
  expect(await send("DELETE /subjects/a/versions/1")).toBe(1);
  expect(await send("DELETE /subjects/a")).toEqual([2]);
  expect(await send("DELETE /subjects/a?permanent=true")).toEqual([1, 2]);
  expect((await compact(log)).map(({ value }) => String(value))).toEqual(['{"id":2}']);
});

test("skips a record that lost a race, and the records of other contexts", async () => {
  const { send, errors } = await load([
    version("a", 1, 1, {}, { ...schemaKey("a", 1), seq: 0, node: 0 }),
    version("b", 1, 1, fixed(2), { ...schemaKey("b", 1), seq: 0, node: 1 }),
    version(":.staging:a", 1, 1, fixed(3)),
    version(":.staging:a", 2, 2),
  ]);
  expect(await send("GET /schemas")).toMatchObject([{ subject: "a", ...fixed(1) }]);
  expect(errors).toEqual([expect.stringContaining("lost a race"), expect.stringContaining('context ".staging"')]);
});

test("does not reuse an id that another registry gave to two schemas", async () => {
  const { send, errors } = await load([version("a", 1, 1), version("b", 1, 1, fixed(2))]);
  expect(await send("GET /schemas/ids/1?subject=a")).toMatchObject(fixed(1));
  expect(await send("GET /schemas/ids/1?subject=b")).toMatchObject(fixed(2));
  expect(await send("POST /subjects/c/versions", fixed(1))).toMatchObject({ id: 2 });
  expect(errors).toEqual(["the log holds different schemas with the id 1"]);
});

test("reports unreadable records without quoting them, and does not issue their ids or versions", async () => {
  const { send, errors } = await load([
    { key: null, value: null },
    record("secret", "secret"),
    record({ keytype: "UNKNOWN" }, {}),
    record(schemaKey("a", 1), '{"id":9,"schema":"secret'),
    version("b", 1, 3),
  ]);
  expect(await send("GET /subjects")).toEqual(["b"]);
  expect(await send("POST /subjects/a/versions", fixed(1))).toMatchObject({ id: 10, version: 2 });
  expect(errors).toEqual([0, 1, 2, 3].map((offset) => expect.stringContaining(`offset ${offset}`)));
  expect(errors.join()).not.toContain("secret");
});

test("issues no id while the id of a record is unreadable", async () => {
  const { log, send } = await load([version("a", 1, 1), record(schemaKey("b", 1), "{")]);
  expect(await send("POST /subjects/c/versions", fixed(2))).toBe(50001);
  expect(await send("POST /subjects/d/versions", fixed(1))).toMatchObject({ id: 1 });
  const { logId, endOffset } = await log.read(0);
  await log.append([record(schemaKey("b", 1), null)], { logId, offset: endOffset });
  expect(await send("POST /subjects/c/versions", fixed(2))).toMatchObject({ id: 2 });
});

test("serves the schemas of a reference cycle, but rejects a schema that depends on them", async () => {
  const referencing = (subject: string) => ({ references: [{ name: "F", subject, version: 1 }] });
  const { send } = await load([version("a", 1, 1, referencing("b")), version("b", 1, 2, referencing("a"))]);
  expect(await send("GET /schemas/ids/1")).toMatchObject(referencing("b"));
  expect(await send("POST /subjects/c/versions", { schema: '"F"', ...referencing("a") })).toBe(42201);
  expect(await send("POST /subjects/a/versions", fixed(1))).toMatchObject({ id: 3, version: 2 });
});

test("starts again from an empty state if the log is replaced", async () => {
  let log = new MemorySchemaLog([version("a", 1, 5)]);
  const send = await serve({ read: (offset) => log.read(offset), append: (records, at) => log.append(records, at) });
  expect(await send("GET /subjects")).toEqual(["a"]);
  log = new MemorySchemaLog([version("b", 1, 1), version("c", 1, 2)]);
  expect(await send("GET /subjects")).toEqual(["b", "c"]);
});

test.each([
  ["an invalid text", { schema: "{" }],
  ["an unknown type", { schemaType: "XML", schema: "<a/>" }],
  ["a dangling reference", { schema: '"F"', references: [{ name: "F", subject: "gone", version: 1 }] }],
])("serves a stored or imported schema with %s, which does not block its subject", async (_, schema) => {
  const { send, errors } = await load([version("a", 1, 1, schema)]);
  await send("PUT /mode/b", { mode: "IMPORT" });
  expect(await send("POST /subjects/b/versions", { ...schema, id: 1 })).toMatchObject({ id: 1 });
  await send("DELETE /mode/b");
  expect(await send("GET /schemas/ids/1?format=resolved")).toMatchObject(schema);
  for (const subject of ["a", "b"]) {
    await send(`PUT /config/${subject}`, { normalize: subject === "b" });
    expect(await send(`POST /subjects/${subject}`, schema)).toMatchObject({ id: 1, ...schema });
    expect(await send(`POST /subjects/${subject}/versions`, schema)).toMatchObject({ id: 1, version: 1 });
    expect(await send(`POST /subjects/${subject}/versions`, fixed(2))).toMatchObject({ version: 2 });
  }
  expect(await send("POST /subjects/c/versions", schema)).toBe(42201);
  expect(errors).toEqual([]);
});

test("keeps the first meaning of a reused id through a soft deletion and compaction", async () => {
  const { log, send } = await load([version("a", 1, 1), version("b", 1, 1, fixed(2))]);
  await send("DELETE /subjects/a/versions/1");
  for (const registry of [send, (await load(await compact(log))).send]) {
    expect(await registry("GET /schemas/ids/1")).toMatchObject(fixed(1));
    expect(await registry("GET /schemas/ids/1?subject=b")).toMatchObject(fixed(2));
  }
});

test("finds the versions of earlier releases by the requests that registered them", async () => {
  const guid = (n: number) => `${n}`.repeat(32).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  const sorted = { schemaType: "JSON", schema: '{"a":1,"b":2}' };
  const { send, errors } = await load([
    version("a", 1, 1, { guid: guid(1) }),
    version("a", 2, 2, { guid: guid(2), metadata: { properties: { owner: "a" } } }),
    version("a", 3, 3, { guid: guid(3), metadata: { properties: { owner: { name: "b" } } } }),
    version("b", 1, 4, { guid: guid(4), ...sorted }),
  ]);
  await send("PUT /config", { normalize: true });
  await send("PUT /config/b", { compatibility: "FULL" });
  for (const [subject, request, id] of [
    ["a", { ...fixed(1), metadata: {}, version: 1 }, 1],
    ["a", fixed(2), 2],
    ["a", fixed(3), 3],
    ["b", { ...sorted, schema: '{"b":2,"a":1}' }, 4],
  ] as const) {
    expect(await send(`POST /subjects/${subject}`, request)).toMatchObject({ id, guid: guid(id) });
    expect(await send(`POST /subjects/${subject}/versions`, request)).toMatchObject({ id, guid: guid(id) });
  }
  expect(errors).toEqual([expect.stringContaining("skipped the metadata and rules")]);
});

test("keeps apart Avro versions of earlier releases that are now equal when normalized", async () => {
  const schemaOf = (value: string) =>
    `{"type":"record","name":"R","fields":[{"name":"a","type":"double","default":${value}}]}`;
  const stored = ["1", "1.0"].map((value, index) => {
    const guid = `00000000-0000-0000-0000-00000000000${index}`;
    return version("a", index + 1, index + 1, { guid, schema: schemaOf(value).replace("]}", '],"a":1,"b":2}') });
  });
  const { send } = await load(stored);
  const schema = schemaOf("1").replace("]}", '],"b":2,"a":1}');
  expect(await send("POST /subjects/a/versions?normalize=true", { schema })).toMatchObject({ id: 1 });
});

test("applies Confluent's rules to Avro only on request, and never to a schema that the subject has", async () => {
  const { send } = await load([]);
  const schema = '{"type": "record", "name": "R", "fields": [{"name": "größe", "type": "string", "default": null}]}';
  const check = (subject: string, text: string) =>
    send(`POST /compatibility/subjects/${subject}/versions/latest`, { schema: text });
  expect(await send("POST /subjects/a/versions", { schema })).toMatchObject({ id: 1 });
  await send("PUT /config", { validateNewSchemas: true });
  expect(await send("POST /subjects/b/versions", { schema })).toBe(42201);
  expect(await check("b", schema)).toBe(42201);
  expect(await check("a", schema.replace("größe", "maß"))).toBe(42201);
  expect(await check("a", schema)).toEqual({ is_compatible: true });
});

test("compares a stored schema that is invalid as a new one with the other versions", async () => {
  const hyphenated = { schema: '{"type":"fixed","name":"a-b.F","size":1}' };
  const malformed = { schemaType: "PROTOBUF", schema: "message {" };
  const { send } = await load([version("a", 1, 1, hyphenated), version("a", 2, 2), version("b", 1, 3, malformed)]);
  expect(await send("POST /compatibility/subjects/a/versions/1", hyphenated)).toEqual({ is_compatible: true });
  expect(await send("POST /compatibility/subjects/a/versions/2", hyphenated)).toEqual({ is_compatible: false });
  expect(await send("POST /compatibility/subjects/b/versions", malformed)).toEqual({ is_compatible: true });
});

test("takes the GUID of a schema with encrypted metadata from its record", async () => {
  const { send } = await load([version("a", 1, 1, { md5: Buffer.alloc(16, 0xab).toString("base64") })]);
  expect(await send(`GET /schemas/guids/${"ab".repeat(16)}`)).toMatchObject({ id: 1 });
});

test("loads shared schemas, long subjects and repeated deletions in linear time", { tags: "long" }, async () => {
  const numbers = Array.from({ length: 50_000 }, (_, index) => index + 1);
  const deletion = (subject: string, version: number) =>
    record({ keytype: "DELETE_SUBJECT", subject, magic: 0 }, { subject, version });
  const { send, errors } = await load([
    ...numbers.map((n) => version(`s${n}`, 1, 1)),
    ...numbers.flatMap((n) => [version("long", n, n), deletion("long", n)]),
    ...numbers.slice(1).map((n) => record(schemaKey(`s${n}`, 1), null)),
  ]);
  expect(await send("GET /subjects?deleted=true")).toEqual(["long", "s1"]);
  expect(await send("DELETE /subjects/long?permanent=true")).toHaveLength(numbers.length);
  expect(errors).toEqual([]);
});

test.each([
  ["a soft deletion", [version("a", 1, 1, { deleted: true })]],
  ["a permanent deletion", [version("c", 1, 1), record(schemaKey("a", 1), null)]],
])("compaction does not change the meaning of a duplicate id after %s by another registry", async (_, later) => {
  const before = await load([version("a", 1, 1), version("b", 1, 1, fixed(2)), ...later]);
  const after = await load(await compact(before.log));
  for (const { send } of [before, after]) expect(await send("GET /schemas/ids/1")).toMatchObject(fixed(2));
});

test("a full registry gives a producer a final reason", async () => {
  const registry = new SchemaRegistry({ log: new MemorySchemaLog([version("a", 1, 1)]), storedBytesMax: 1 });
  expect(await registry.addRecords([version("b", 1, 2)])).toContain("reached its limit");
});

test.each(["a", "a/versions/1"])(
  "deleting %s keeps a duplicate id's schema if another subject has it",
  async (path) => {
    const { log, send } = await load([version("a", 1, 1), version("b", 1, 1, fixed(2)), version("c", 1, 1)]);
    for (const query of ["", "?permanent=true"]) await send(`DELETE /subjects/${path}${query}`);
    for (const each of [send, (await load(await compact(log))).send]) {
      expect(await each("GET /schemas/ids/1")).toMatchObject(fixed(1));
    }
  },
);

test("the validation of an id follows the subject's alias", async () => {
  const alias = record({ keytype: "CONFIG", subject: "b", magic: 0 }, { alias: "a" });
  const registry = new SchemaRegistry({ log: new MemorySchemaLog([version("a", 1, 1), version("c", 1, 2), alias]) });
  expect(await Promise.all([1, 2].map((id) => registry.hasSchema("b", { id })))).toEqual([true, false]);
});

test("applies the settings of Confluent's global context while the default context has none", async () => {
  const key = (keytype: string) => ({ keytype, subject: ":.__GLOBAL:", magic: 0 });
  const settings = [record(key("CONFIG"), { compatibilityLevel: "FULL" }), record(key("MODE"), { mode: "READONLY" })];
  const { send, errors } = await load([version("a", 1, 1, { schema: '"int"' }), ...settings]);
  const widen = () => send("POST /subjects/a/versions", { schema: '"long"' });
  expect(await widen()).toBe(42205);
  await send("PUT /mode", { mode: "READWRITE" });
  expect(await widen()).toBe(40901);
  await send("PUT /config", { normalize: true });
  expect(await widen()).toBe(40901);
  await send("PUT /config", { compatibility: "BACKWARD" });
  expect(await widen()).toMatchObject({ version: 2 });
  await send("DELETE /config");
  expect(await send("GET /config")).toEqual({ compatibilityLevel: "FULL" });
  expect(errors).toEqual([]);
  const removed = await load([...settings, record(key("MODE"), null)]);
  expect(await removed.send("GET /mode")).toEqual({ mode: "READWRITE" });
});

test("derives Confluent's GUID from a reference with the prefix of the default context", async () => {
  const [prefixed, plain] = ["7eb71821-6212-3a30-3a9d-c26074ae24fd", "db665ce9-d41a-4a38-6252-64213a9fff48"];
  const using = (subject: string) => ({ schema: '["F"]', references: [{ name: "F", subject, version: 1 }] });
  const { send } = await load([version("f", 1, 1)]);
  expect(await send("POST /subjects/a/versions", using(":.:f"))).toMatchObject({ id: 2, guid: prefixed });
  expect(await send("POST /subjects/a", using("f"))).toMatchObject({ id: 2 });
  await send("PUT /mode/b", { mode: "IMPORT" });
  for (const [id, subject, guid] of [
    [3, ":.:f", prefixed],
    [4, "f", plain],
    [5, "f", prefixed],
  ] as const) {
    expect(await send("POST /subjects/b/versions", { ...using(subject), id, guid })).toMatchObject({ id, guid });
  }
});

test.each([
  [["invalidTopic"], "The write was rejected: reason"],
  [["tooLarge"], "The write was rejected: reason"],
  [["unavailable", "invalidTopic", "invalidTopic"], "The write may or may not have been stored: reason"],
])("reports appends that fail with %j", async (codes, message) => {
  const { log, send, errors } = await load([]);
  log.append = () => Promise.reject(Object.assign(new Error("reason"), { code: codes.shift() }));
  expect(await send("POST /subjects/a/versions", fixed(1))).toBe(50001);
  expect(errors).toEqual([message]);
});

test("reports when its log starts to record ids", async () => {
  const log = new MemorySchemaLog();
  const registry = new SchemaRegistry({ log });
  await registry.load();
  expect(registry.recordsIds).toBe(false);
  const page = await log.read(0);
  log.read = async () => ({ ...page, highestId: 0 });
  await registry.load();
  expect(registry.recordsIds).toBe(true);
});

test("references with and without a context prefix give the GUID that an export has too", async () => {
  const guidWith = async (first: string) => {
    const { send } = await load([version("f", 1, 1), version("g", 1, 2, { schema: '"int"' })]);
    const references = [first, "g"].map((subject, at) => ({ name: "FG"[at], subject, version: 1 }));
    return ((await send("POST /subjects/a/versions", { schema: '["F"]', references })) as { guid: string }).guid;
  };
  expect(await guidWith(":.:f")).toMatch(await guidWith("f"));
});

test("limits the references of the referenced schemas", async () => {
  const references = Array(1000).fill({ name: "F", subject: "f", version: 1 });
  const numbers = Array.from({ length: 21 }, (_, at) => at + 1);
  const middle = numbers.map((number) => version("m", number, number + 1, { schema: '"int"', references }));
  const all = numbers.map((version) => ({ name: `m${version}`, subject: "m", version }));
  const { send } = await load([
    version("f", 1, 1),
    ...middle,
    version("old", 1, 99, { schema: '"int"', references: all }),
  ]);
  expect(await send("POST /subjects/old/versions", { schema: '"string"' })).toBe(40901);
  expect(await send("POST /subjects/old", { schema: '"int"', references: all })).toMatchObject({ id: 99 });
  const register = (versions: number[]) => {
    const references = versions.map((version) => ({ name: `m${version}`, subject: "m", version }));
    return send("POST /subjects/a/versions", { schema: '"int"', references });
  };
  expect([await register(numbers), await register(numbers.slice(1))]).toMatchObject([42201, { version: 1 }]);
  await send("PUT /mode/b", { mode: "IMPORT" });
  expect(await send("POST /subjects/b/versions", { schema: '"long"', references: all, id: 200 })).toBe(42201);
});

test("only an import that names it reuses the number of a lost, referenced version", async () => {
  const references = [1, 3].map((version) => ({ name: "F", subject: "f", version }));
  const { send } = await load([version("user", 1, 2, { schema: '["F"]', references })]);
  expect(await send("POST /subjects/f/versions", fixed(9))).toMatchObject({ version: 2 });
  await send("PUT /mode?force=true", { mode: "IMPORT" });
  expect(await send("POST /subjects/f/versions", { ...fixed(8), id: 8 })).toMatchObject({ version: 4 });
  expect(await send("POST /subjects/f/versions", { ...fixed(1), id: 1, version: 1 })).toMatchObject({ version: 1 });
});

test("a producer cannot take the number of a lost, referenced version", async () => {
  const references = [{ name: "F", subject: "f", version: 1 }];
  const registry = new SchemaRegistry({ log: new MemorySchemaLog([version("user", 1, 2, { references })]) });
  expect(await registry.addRecords([version("f", 1, 3)])).toContain("would replace a lost version");
});

test("compaction does not undo a deletion whose key was spelled differently", async () => {
  const keys = ["deleted", "recreated"].flatMap((subject) => [
    [schemaKey(subject, 1), { id: subject.length, ...fixed(subject.length) }],
    [{ keytype: "CONFIG", subject, magic: 0 }, { compatibilityLevel: "NONE" }],
    [{ keytype: "MODE", subject, magic: 0 }, { mode: "READONLY" }],
  ]) as [object, object][];
  const log = new MemorySchemaLog([
    ...keys.map(([key, value]) => record({ magic: 0, ...key }, value)),
    ...keys.map(([key]) => record(key, null)),
    ...keys.slice(3).map(([key, value]) => record(key, value)),
  ]);
  await new SchemaRegistry({ log, onError: () => {} }).load();
  for (const send of [await serve(log), (await load(await compact(log))).send]) {
    const paths = ["subjects", "config/deleted", "mode/deleted", "config/recreated", "mode/recreated"];
    expect(await Promise.all(paths.map((path) => send(`GET /${path}`)))).toEqual([
      ["recreated"],
      40408,
      40409,
      { compatibilityLevel: "NONE" },
      { mode: "READONLY" },
    ]);
  }
});

test("a tombstone of an obsolete key does not destroy the current record", async () => {
  const obsolete = { ...schemaKey("a", 1), magic: 0 };
  const log = new MemorySchemaLog([version("a", 1, 1, {}, obsolete), version("a", 1, 1), record(obsolete, null)]);
  await new SchemaRegistry({ log }).load();
  expect(await (await load(await compact(log))).send("GET /subjects")).toEqual(["a"]);
});

test("completes a deletion that is copied to a running registry", async () => {
  const { log, send } = await load([]);
  await send("GET /subjects");
  const records = [version("a", 1, 1, {}, { ...schemaKey("a", 1), magic: 0 }), record(schemaKey("a", 1), null)];
  await log.append(records, { logId: (await log.read(0)).logId, offset: 0 });
  await send("PUT /mode", { mode: "READWRITE" });
  expect(await (await load(await compact(log))).send("GET /subjects")).toEqual([]);
});

test("missing tombstones that cannot be written fail no request, and are not retried for each", async () => {
  const old = version("a", 1, 1, {}, { ...schemaKey("a", 1), magic: 0 });
  const { log, errors, send } = await load([old, record(schemaKey("a", 1), null), version("b", 1, 2)]);
  log.append = async () => false;
  for (const _ of [1, 2, 3]) expect(await send("POST /subjects/b/versions", fixed(2))).toMatchObject({ id: 2 });
  expect(errors).toEqual([expect.stringContaining("Cannot write the tombstones")]);
  await expect(new SchemaRegistry({ log, onError: () => {} }).load()).rejects.toThrow("still lack tombstones");
});

test("a subject that became an alias still selects its schema of a duplicated id", async () => {
  const { send } = await load([version("a", 1, 1), version("b", 1, 1, fixed(2))]);
  await send("PUT /config/b", { alias: "c" });
  expect(await send("GET /schemas/ids/1?subject=b")).toMatchObject(fixed(2));
});

test("a removed global level falls back to that of a migrated global context", async () => {
  const config = { compatibilityLevel: "FULL", normalize: true };
  const { send } = await load([record({ keytype: "CONFIG", subject: ":.__GLOBAL:", magic: 0 }, config)]);
  await send("PUT /config", { compatibility: null });
  expect(await send("GET /config")).toEqual(config);
});

test("a stored global configuration without a level does not take that of the global context", async () => {
  const { send } = await load([
    record({ keytype: "CONFIG", subject: ":.__GLOBAL:", magic: 0 }, { compatibilityLevel: "NONE" }),
    record({ keytype: "CONFIG", subject: null, magic: 0 }, { normalize: true }),
  ]);
  expect(await send("GET /config")).toEqual({ compatibilityLevel: "BACKWARD", normalize: true });
});

test("deleting after all imports keeps a referenced version whose id a later one shares", async () => {
  const { send } = await load([]);
  await send("PUT /mode", { mode: "IMPORT" });
  await send("POST /subjects/f/versions", { ...fixed(1), id: 1, version: 1 });
  await send("POST /subjects/f/versions", { ...fixed(1), id: 1, version: 2 });
  const user = { schema: '["F"]', references: [{ name: "F", subject: "f", version: 1 }], id: 2, version: 1 };
  expect(await send("POST /subjects/user/versions", user)).toMatchObject(user);
  for (const subject of ["user", "f"]) expect(await send(`DELETE /subjects/${subject}/versions/1`)).toBe(1);
  expect(await send("GET /subjects/f/versions?deleted=true")).toEqual([1, 2]);
});
