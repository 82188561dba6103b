/** Schemas that Confluent stored keep their GUIDs in an import, and its serializers still find them. */
import { expect, test } from "vitest";
import { guidOf, readSchema } from "../src/state/model.ts";
import { serve } from "./serve.ts";

const protobuf = (schema: string) => ({ schemaType: "PROTOBUF", schema });
const message = (field: string) => `\nmessage M {\n  optional ${field};\n}\n`;

/** Imports a version into a new registry, and returns the response. */
async function importVersion(body: object) {
  const send = await serve();
  await send("PUT /mode", { mode: "IMPORT" });
  const imported = await send("POST /subjects/a/versions", { ...body, id: 7, version: 1 });
  expect(await send("POST /subjects/b/versions", { ...body, id: 7, version: 1 })).toEqual(imported);
  await send("PUT /mode", { mode: "READWRITE" });
  return { send, imported };
}

test.each(["int32 a = 1 [\n    default = 5,\n    deprecated = true\n  ]", "bytes a = 1 [default = abc]"])(
  "an import keeps the text and the GUID of Confluent's %j",
  async (field) => {
    const body = protobuf(message(field));
    const { imported } = await importVersion(body);
    expect(imported).toMatchObject({ ...body, guid: guidOf(readSchema(body)) });
  },
);

test("an import prints other text, unless the request has the GUID of that text", async () => {
  const body = { schema: '{"type": "int"}' };
  const guid = guidOf(readSchema(body));
  expect((await importVersion({ ...body, guid })).imported).toMatchObject({ ...body, guid });
  expect((await importVersion({ ...body, guid: crypto.randomUUID() })).imported).toMatchObject({ schema: '"int"' });
  const file = protobuf("message M { optional int32 a = 1; }");
  expect((await importVersion(file)).imported).toMatchObject({ schema: message("int32 a = 1") });
});

test("a normalizing import can use the id of the same text that was not normalized", async () => {
  const body = { schemaType: "JSON", schema: '{"type":"string","title":"T"}' };
  const { send, imported } = await importVersion(body);
  await send("PUT /mode/c", { mode: "IMPORT" });
  expect(await send("POST /subjects/c/versions?normalize=true", { ...body, id: 7 })).toEqual(imported);
});

const withDefault = (number: string) => message(`double a = 1 [default = ${number}]`);
const withOption = (option: string) => `${message(`int32 a = 1 [${option}]`)}
  message O { extensions 1; } extend O { optional int32 y = 1; }
  extend google.protobuf.FieldOptions { optional O o = 50000; }`;

test.each([
  ['syntax = "proto3"; enum E { Z = 0; N = -1; }', 'syntax = "proto3"; enum E { N = -1; Z = 0; }'],
  ["enum E { B = 2; A = 1; }", "enum E { A = 1; B = 2; }"],
  [withDefault("0.0001"), withDefault("0")],
  [withDefault("0.0005"), withDefault("0.001")],
  [withDefault("2.0625"), withDefault("2.062")],
  [withDefault("1e30"), withDefault("1000000015047466200000000000000")],
  [withOption("(o).(y) = 2"), withOption("(o) = { y: 2 }")],
])("only a normalizing lookup finds what Confluent made of %j", async (sent, stored) => {
  const { send } = await importVersion(protobuf(stored));
  expect(await send("POST /subjects/a?normalize=true", protobuf(sent))).toMatchObject({ id: 7 });
  expect(await send("POST /subjects/a", protobuf(sent))).toBe(40403);
  expect(await send("POST /subjects/a/versions?normalize=true", protobuf(sent))).toMatchObject({ id: 8 });
  expect(await send("POST /subjects/a?normalize=true", protobuf(sent))).toMatchObject({ id: 8 });
});

test.each([
  ["enum E { A = 2; B = 1; }", "enum E { A = 1; B = 2; }"],
  ["message B {} message A {}", "message A {} message B {}"],
  [withDefault("0.002"), withDefault("0.001")],
  [withDefault("0.0001"), withDefault("0.0002")],
])("a lookup of %j does not find %j", async (sent, stored) => {
  const { send } = await importVersion(protobuf(stored));
  expect(await send("POST /subjects/a?normalize=true", protobuf(sent))).toBe(40403);
});
