import { Buffer } from "node:buffer";
import { createFileRegistry, fromBinary, getOption } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema, file_google_protobuf_descriptor } from "@bufbuild/protobuf/wkt";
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

test("normalizes the text and its descriptor to equal schemas", () => {
  const schema = proto3(`import "confluent/meta.proto"; import "google/type/date.proto";
    message M { optional google.type.Date d = 2 [(confluent.field_meta).doc = "é"]; map<string, M> __proto__ = 1; }`);
  expect(parse(parse(schema.format("serialized")).normalize()).identity()).toBe(schema.identity());
  expect(schema.normalize()).toContain('doc: "é"');
});

test("serializes a linked descriptor with custom options", () => {
  const schema = parse(`package p; import "google/protobuf/descriptor.proto";
    extend google.protobuf.FieldOptions { optional string unit = 5000; }
    message M { optional N next_one = 1; optional int32 h = 2 [default = 0x10, (unit) = "true", (undefined) = 1]; }
    message N {} service S { rpc Get(M) returns (N); }`);
  const descriptor = fromBinary(FileDescriptorProtoSchema, Buffer.from(schema.format("serialized"), "base64"));
  const registry = createFileRegistry(descriptor, () => file_google_protobuf_descriptor);
  const [next, height] = registry.getMessage("p.M")!.fields;
  expect(next!.proto).toMatchObject({ typeName: ".p.N", jsonName: "nextOne" });
  expect([height!.proto.defaultValue, getOption(height!, registry.getExtension("p.unit")!)]).toEqual(["16", "true"]);
  expect(registry.getService("p.S")!.methods[0]!.output.typeName).toBe("p.N");
});

test("resolves an import from a reference", () => {
  const references = [{ name: "a.proto", text: proto3("message A {}").format("serialized"), references: [] }];
  const schema = parseProtobuf({ text: 'import "a.proto"; message B { optional p.A a = 1; }', references });
  expect(schema.decode(hex("000a00"))).toBe('{"a":{}}');
});

test.each([
  ["message M { X x = 1; }", 'unknown type "X" at line 2, column 13'],
  ["message M {} enum M { A = 0; }", '"M" is already defined at line 2, column 19'],
  ["message M { map<float, M> m = 1; }", "a map cannot have float keys"],
  ['import "a.proto"; message M { A a = 1; }', 'missing reference for import "a.proto" at line 2, column 1'],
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
  ["int32 a = 1;", "repeated int32 a = 1;", undefined],
  ["int32 a = 1;", "oneof o { string a = 1; }", "FIELD_SCALAR_KIND_CHANGED"],
  ["message N {}", "", "MESSAGE_REMOVED"],
  ["oneof o { M a = 1; M b = 2; }", "oneof o { M a = 1; }", "ONEOF_FIELD_REMOVED"],
  ["M a = 1; M b = 2;", "oneof o { M a = 1; M b = 2; }", "MULTIPLE_FIELDS_MOVED_TO_ONEOF"],
  ["M a = 1; oneof o { M b = 2; }", "oneof o { M a = 1; M b = 2; }", "FIELD_MOVED_TO_EXISTING_ONEOF"],
  ["oneof o { M a = 1; } oneof p { M b = 2; }", "oneof q { M a = 1; M b = 2; }", "MULTIPLE_FIELDS_MOVED_TO_ONEOF"],
  ["oneof o { M a = 1; } oneof p { M b = 2; }", "oneof o { M a = 1; M b = 2; }", "FIELD_MOVED_TO_EXISTING_ONEOF"],
  ["oneof o { M a = 1; M b = 2; }", "oneof q { M a = 1; M b = 2; }", undefined],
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
  expect(() => wide.decode(hex(`00${"0a020a00".repeat(2000)}`))).toThrow("too large");
});

test.each([
  "message M { bool a = 1; bool b = 1; bool a = 19000; reserved 1 to 3; }",
  'import "unused.proto"; message M { google.protobuf.Timestamp not_imported = 1; }',
  "enum E { A = 1; B = 1; } enum F { A = 0; } enum G {} message M { oneof o { map<bool, E> m = 1; } }",
  'message M { int32 a = 1 [default = x, packed = "no", (undefined) = [1, {}]]; extensions 5; }',
])("accepts %s, as Confluent does", (text) => {
  const schema = proto3(text);
  expect(parse(schema.text).text).toBe(schema.text);
  expect(parse(schema.normalize()).identity()).toBe(schema.identity());
  expect(schema.decode(hex("00"))).toBe("{}");
});

test("parses a stored schema whose types are unknown", () => {
  const text = 'syntax = "proto3";\n\nmessage M {\n  Gone a = 1;\n}\n';
  const stored = parseProtobuf({ text, references: [], isStored: true });
  expect([stored.text, stored.identity(), stored.incompatibilities(stored)]).toEqual([text, text, []]);
  expect(Buffer.from(stored.format("serialized"), "base64").toString()).toContain("Gone");
  expect(() => stored.decode(hex("00"))).toThrow('unknown type "Gone"');
});

test("normalizes names, order and options, but keeps values", () => {
  const schema = parse(`syntax = "proto2"; package p; message M {
    optional E e = 2 [(confluent.field_meta).tags = "a", (confluent.field_meta).tags = 'it\\'s'];
    optional double d = 1 [deprecated = true, default = 12.5e-5];
    reserved "x", 9 to 9;
    enum E { C = 3; B = 2; A = 1; } }`);
  expect(schema.normalize()).toBe(`package p;

message M {
  reserved 9;
  reserved "x";

  optional double d = 1 [
    default = 0.000125,
    deprecated = true
  ];
  optional .p.M.E e = 2 [(confluent.field_meta) = {
    tags: [
      "a",
      "it\\'s"
    ]
  }];

  enum E {
    C = 3;
    A = 1;
    B = 2;
  }
}
`);
});

test("omits extensions and custom options on request", () => {
  const schema = parse("message M { optional bool a = 1 [(x) = 1]; extensions 5; } extend M { optional bool b = 5; }");
  expect(schema.format("ignore_extensions")).toBe("\nmessage M {\n  optional bool a = 1;\n}\n");
});

test("treats spellings of options as equal, but not other values", () => {
  const withOption = (option: string) =>
    proto3(`import "google/protobuf/descriptor.proto"; extend google.protobuf.FieldOptions { M o = 5000; }
      message M { int32 n = 1 [${option}]; }`).identity();
  expect(withOption('(o).n = 0x10, json_name = "n"')).toBe(withOption("(p.o) = { n: 16 }"));
  expect(withOption("(o).n = 16")).not.toBe(withOption("(o).n = 17"));
});

test.each([
  ["int64 cents = 1; bool rounded = 2;", []],
  ["string cents = 1;", ["FIELD_SCALAR_KIND_CHANGED"]],
])("compares the fields of a message that moved to another package: %s", (fields, codes) => {
  const order = (name: string, body: string) =>
    parseProtobuf({
      text: `syntax = "proto3"; import "m.proto"; message Order { ${name}.Money total = 1; }`,
      references: [
        { name: "m.proto", text: `syntax = "proto3"; package ${name}; message Money { ${body} }`, references: [] },
      ],
    });
  const reasons = order("v2", fields).incompatibilities(order("v1", "int64 cents = 1;"));
  expect(reasons.map((reason) => reason.split(":")[0])).toEqual(codes);
});

test.each([
  ["a built-in file", "confluent", ""],
  ["a reference", "shop", "package shop; message Meta {}"],
])("prefers an imported type to a nearer one in %s that is not imported", (_, name, unused) => {
  const references = [
    { name: "m.proto", text: "message Meta { optional int32 id = 1; }", references: [] },
    { name: "unused.proto", text: unused, references: [] },
  ];
  const text = `package ${name}.app; import "m.proto"; message M { optional Meta meta = 1; }`;
  expect(parseProtobuf({ text, references }).decode(hex("000a020805"))).toBe('{"meta":{"id":5}}');
});

test("allows a stored schema more elements than a new one", () => {
  // Each range counts as many elements as its options have characters.
  const text = `message M { extensions ${"1, ".repeat(300)}2 [(a) = "${"x".repeat(1000)}"]; }`;
  expect(() => parse(text)).toThrow("more than 250000 elements");
  expect(parseProtobuf({ text, references: [], isStored: true }).decode(hex("00"))).toBe("{}");
});

test("rejects a schema with too many elements before it fills the heap", () => {
  const emptyMessages = Buffer.from(`0a0161${"2200".repeat(250_001)}`, "hex").toString("base64");
  expect(() => parse(emptyMessages)).toThrow("more than 250000 elements");
});
