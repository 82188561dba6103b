import { expect, test } from "vitest";
import { diffSchemas, prettySchema } from "./schema-diff.ts";

const record = (...fields: string[]) =>
  ({ schemaType: "AVRO", schema: `{"type":"record","name":"A","fields":[${fields.join(",")}]}` }) as const;
const ID = '{"name":"id","type":"long","default":9223372036854775807}';

test("prints each field on a line, with the digits of its numbers", () => {
  expect(prettySchema(record(ID))).toBe(`{
  "type": "record",
  "name": "A",
  "fields": [
    {"name": "id", "type": "long", "default": 9223372036854775807}
  ]
}`);
});

test("shows an appended field as one added line", () => {
  const lines = diffSchemas(record(ID), record(ID, '{"name":"n","type":["null","int"]}'));
  expect(lines.filter(({ kind }) => kind !== "same")).toEqual([
    { kind: "added", text: '    {"name": "n", "type": ["null", "int"]}' },
  ]);
  expect(lines[4]!.text).toMatch(/,$/);
});

test("replaces all lines if very many differ", { tags: "long" }, () => {
  const proto = (name: string) =>
    ({ schemaType: "PROTOBUF", schema: Array.from({ length: 1001 }, (_, at) => name + at).join("\r\n") }) as const;
  const kinds = diffSchemas(proto("a"), proto("b")).map(({ kind }) => kind);
  expect(kinds).toEqual([...Array(1001).fill("removed"), ...Array(1001).fill("added")]);
});
