/** A map's entries are a nested message, which serializers do or do not count in the indexes of the later ones. */
import { Buffer } from "node:buffer";
import { expect, test } from "vitest";
import { parseSchema } from "../src/formats/parse-schema.ts";
import { MemorySchemaLog } from "../src/memory-schema-log.ts";
import { schemaKey } from "../src/state/records.ts";
import { serve } from "./serve.ts";

const NESTED = "message Payment { string card = 1; } message Refund { string reason = 1; }";
const SOURCE = `syntax = "proto3"; message Order { map<string, string> labels = 1; ${NESTED} }`;
const parse = (text: string) => parseSchema("PROTOBUF", { text, references: [] });
/** What the Java serializer sends. Earlier releases also stored this as the normalized text. */
const JAVA = parse(`syntax = "proto3"; message Order { repeated .Order.LabelsEntry labels = 1;
  message LabelsEntry { option map_entry = true; string key = 1; string value = 2; } ${NESTED} }`).text;
const DESCRIPTOR = parse(JAVA).format("serialized");

const protobuf = (schema: string) => ({ schemaType: "PROTOBUF", schema });
const decode = (text: string, index: number) => parse(text).decode(Buffer.from([4, 0, 2 * index, 10, 1, 120]));

test.each([
  ["Java", JAVA, false, 2],
  ["Java", JAVA, true, 1],
  ["Python", DESCRIPTOR, false, 2],
  ["Python", DESCRIPTOR, true, 2],
  ["JavaScript", DESCRIPTOR, true, 1],
  ["Go", SOURCE, false, 2],
])("decodes the last nested message of the %s serializer (case %#)", async (_, sent, normalize, index) => {
  const send = await serve();
  const { schema } = (await send(`POST /subjects/a/versions?normalize=${normalize}`, protobuf(sent))) as {
    schema: string;
  };
  expect(decode(schema, index)).toBe('{"reason":"x"}');
});

test("does not count map entries if the index would select one", () => {
  expect(decode(JAVA, 0)).toBe('{"card":"x"}');
});

test("finds no version in which the serializer's indexes select another message", async () => {
  const send = await serve();
  await send("POST /subjects/source/versions", protobuf(SOURCE));
  expect(await send("POST /subjects/source", protobuf(JAVA))).toBe(40403);
  expect(await send("POST /subjects/source?normalize=true", protobuf(JAVA))).toMatchObject({ version: 1 });
  await send("POST /subjects/java/versions", protobuf(JAVA));
  expect(await send("POST /subjects/java?normalize=true", protobuf(JAVA))).toBe(40403);
  expect(await send("POST /subjects/java/versions?normalize=true", protobuf(JAVA))).toMatchObject({ version: 2 });
});

test("keeps a normalized version that has map entries, and gives the Java serializer one without them", async () => {
  const stored = { subject: "a", version: 1, id: 1, guid: crypto.randomUUID(), ...protobuf(JAVA), deleted: false };
  const log = new MemorySchemaLog([
    { key: Buffer.from(schemaKey("a", 1)), value: Buffer.from(JSON.stringify(stored)) },
  ]);
  const send = await serve(log);
  expect(decode(JAVA, 2)).toBe('{"reason":"x"}');
  expect(await send("POST /subjects/a/versions?normalize=true", protobuf(DESCRIPTOR))).toMatchObject({ id: 1 });
  expect(await send("POST /subjects/a?normalize=true", protobuf(JAVA))).toMatchObject({ id: 1 });
  expect(await send("POST /subjects/a/versions?normalize=true", protobuf(JAVA))).toMatchObject({ id: 2 });
  expect(await send("POST /subjects/a?normalize=true", protobuf(JAVA))).toMatchObject({ id: 2 });
});
