import { Buffer } from "node:buffer";
import { expect, test } from "vitest";
import { InvalidDataError, type SchemaType } from "./format.ts";
import { parseSchema } from "./parse-schema.ts";

const PROTO = `enum E { A = 0; } message M {
  optional int32 n = 1; optional M m = 2; map<string, M> map = 3; optional E e = 4; repeated E es = 5;
  optional string s = 6; optional bool b = 7; optional uint64 u = 8; oneof o { int32 x = 9; int32 y = 10; }
  optional google.protobuf.Any any = 11; optional google.protobuf.Duration d = 12; optional sint32 z = 13;
  optional google.protobuf.Value v = 14; optional int32 a_b = 16; optional int32 aB = 17; }`;
const AVRO = '{"type":"record","name":"R","fields":[{"name":"m","type":{"type":"map","values":"int"}}]}';

function decode(type: SchemaType, text: string, payload: Uint8Array): string {
  return parseSchema(type, { text, references: [], isStored: true }).decode(payload);
}

const protobuf = (hex: string) => decode("PROTOBUF", PROTO, Buffer.from(`00${hex}`, "hex"));

test.each([
  ["an undeclared field", "7801", "field 15 of M"],
  ["a nested undeclared field", "120412027801", "field 15 of M"],
  ["an undeclared field in a map value", "1a0412027801", "field 15 of M"],
  ["an undeclared field in a map entry", "1a021801", "field 3 in an entry of field M.map"],
  ["an undeclared field in an Any", "5a090a03742f4d12027801", "field 15 of M"],
  ["an undeclared field in a well-known type", "62021801", "field 3 of google.protobuf.Duration"],
  ["an unknown value of a closed enum", "2005", "the value 5 of field M.e"],
  ["an unknown value in a packed list", "2a020007", "the value 7 of field M.es"],
  ["an int32 with more than 32 bits", "088180808010", "the high bits of a value of field M.n"],
  ["a sint32 with more than 32 bits", "688180808010", "M.z"],
  ["a uint64 with more than 64 bits", "40ffffffffffffffffff03", "M.u"],
  ["a bool of 2", "3802", "M.b"],
  ["invalid UTF-8", "3201ff", "the invalid UTF-8 of a value of field M.s"],
  ["two values of a singular field", "08010802", "an earlier value of field M.n"],
  ["two fields of a oneof", "48015002", "M.x"],
  ["a repeated map key", "1a030a016b1a030a016b", 'repeated key "k" in field M.map'],
  ["two fields with one JSON name", "800101880102", 'repeated key "aB" in M'],
  ["a Duration with two signs", "620d080110ffffffffffffffffff01", "-1 nanos"],
  ["an unknown NullValue", "72020805", "google.protobuf.Value"],
])("rejects a Protobuf message with %s, and names the field", (_, hex, message) => {
  expect(() => protobuf(hex)).toThrow(InvalidDataError);
  expect(() => protobuf(hex)).toThrow(message);
});

test.each([
  ["08ffffffffffffffffff01", '{"n":-1}'],
  ["08ffffffff0f", '{"n":-1}'],
  ["40ffffffffffffffffff01", '{"u":"18446744073709551615"}'],
  ["08010801", '{"n":1}'],
  ["3204efbbbf61", '{"s":"\ufeffa"}'],
])("decodes the Protobuf message %s in full", (hex, json) => {
  expect(protobuf(hex)).toBe(json);
});

test.each([
  ["04026b02026b0400", 'repeated key "k" in the map $.m'],
  ["0000", "unexpected bytes after the end"],
])("rejects the Avro data %s", (hex, message) => {
  expect(() => decode("AVRO", AVRO, Buffer.from(hex, "hex"))).toThrow(message);
});

test("rejects a repeated JSON key at any depth, and keeps the digits of numbers", () => {
  const json = (text: string) => decode("JSON", "{}", Buffer.from(text));
  expect(() => json('[{"a":{"k":1,"\\u006b":2}}]')).toThrow('repeated key "k"');
  const exact = '[{"k":9007199254740993},{"k":1e400}]';
  expect(json(exact)).toBe(exact);
});
