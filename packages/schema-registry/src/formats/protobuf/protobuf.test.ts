import { Buffer } from "node:buffer";
import { expect, test } from "vitest";
import { InvalidDataError } from "../format.ts";
import { parseProtobuf } from "./index.ts";

const parse = (text: string) => parseProtobuf({ text, references: [] });
const proto3 = (text: string) => parse(`syntax = "proto3"; package p;\n${text}`);
const hex = (text: string) => Buffer.from(text, "hex");

test("prints the canonical layout", () => {
  expect(proto3("enum E{A=0;} /* x */ message M{E e=1[deprecated=true];reserved 2;}").text).toBe(`syntax = "proto3";
package p;

message M {
  reserved 2;

  E e = 1 [deprecated = true];
}
enum E {
  A = 0;
}
`);
});

test("normalizes the text and its descriptor to the same schema", () => {
  const schema = proto3(`import "confluent/meta.proto"; import "google/type/date.proto";
    message M { optional google.type.Date d = 2 [(confluent.field_meta).doc = "é"]; map<string, M> __proto__ = 1; }`);
  expect(parse(schema.format("serialized")).normalize()).toBe(schema.normalize());
  expect(schema.normalize()).toContain('doc: "é"');
});

test("resolves an import from a reference", () => {
  const references = [{ name: "a.proto", text: proto3("message A {}").format("serialized"), references: [] }];
  const schema = parseProtobuf({ text: 'import "a.proto"; message B { optional p.A a = 1; }', references });
  expect(schema.decode(hex("000a00"))).toBe('{"a":{}}');
});

test.each([
  ["message M { X x = 1; }", 'unknown type "X" at line 2, column 13'],
  ["message M { bool a = 1; bool b = 1; }", '"b" = 1 conflicts with "a" = 1 at line 2, column 25'],
  ["message M { reserved 1 to 3; bool a = 2; }", "conflicts with reserved range 1 to 3"],
  ['import "a.proto";', 'missing reference for import "a.proto" at line 2, column 1'],
  ["message M { bool a = 1 }", 'expected ";" but found "}"'],
  ["message M {".repeat(300), "nested more than"],
])("rejects invalid schema %#", (text, message) => {
  expect(() => proto3(text)).toThrow(message);
});

test.each([
  ["int32 a = 1;", "uint64 b = 1; string c = 2;", undefined],
  ["string a = 1;", "repeated bytes a = 1;", undefined],
  ["M a = 1;", "oneof o { M a = 1; bool b = 2; }", undefined],
  ["int32 a = 1;", "sint32 a = 1;", "FIELD_SCALAR_KIND_CHANGED"],
  ["bytes a = 1;", "M a = 1;", "FIELD_KIND_CHANGED"],
  ["M a = 1;", "N a = 1; message N {}", "FIELD_NAMED_TYPE_CHANGED"],
  ["repeated int32 a = 1;", "int32 a = 1;", "FIELD_NUMERIC_LABEL_CHANGED"],
  ["message N {}", "", "MESSAGE_REMOVED"],
  ["oneof o { M a = 1; M b = 2; }", "oneof o { M a = 1; }", "ONEOF_FIELD_REMOVED"],
  ["M a = 1; M b = 2;", "oneof o { M a = 1; M b = 2; }", "MULTIPLE_FIELDS_MOVED_TO_ONEOF"],
  ["M a = 1; oneof o { M b = 2; }", "oneof o { M a = 1; M b = 2; }", "FIELD_MOVED_TO_EXISTING_ONEOF"],
])("compares writer %j with reader %j", (writer, reader, code) => {
  const reasons = proto3(`message M { ${reader} }`).incompatibilities(proto3(`message M { ${writer} }`));
  expect(reasons.map((reason) => reason.split(":")[0])).toEqual(code ? [code] : []);
});

const data = proto3(
  "message A { int64 n = 1; map<string, A> m = 2; A a = 3; } message B { message C { bool b = 1; } }",
);

test("keeps 64-bit integers exact", () => {
  const payload = data.encode('{"m":{"k":{"n":9223372036854775807}}}');
  expect(data.decode(payload)).toBe('{"m":{"k":{"n":"9223372036854775807"}}}');
});

test("writes and reads message indexes, and tolerates their absence", () => {
  expect(data.encode('{"b":true}', "B.C")).toEqual(hex("0402000801"));
  expect(data.decode(hex("0402000801"))).toBe('{"b":true}');
  expect(data.decode(hex("0801"))).toBe('{"n":"1"}');
});

test("rejects data that does not match", () => {
  for (const payload of ["020a", "0008", "000a00", "001affffffff07"]) {
    expect(() => data.decode(hex(payload))).toThrow(InvalidDataError);
  }
  expect(() => data.encode('{"n":true}')).toThrow("p.A.n");
});

test("bounds the work of decoding", () => {
  const wide = proto3(`message M { repeated M m = 1 [json_name = "${"x".repeat(100_000)}"]; }`);
  expect(() => wide.decode(hex(`00${"0a00".repeat(2000)}`))).toThrow("too large");
});
