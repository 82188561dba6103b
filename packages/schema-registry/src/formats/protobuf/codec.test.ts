import { Buffer } from "node:buffer";
import { expect, test } from "vitest";
import { parseProtobuf } from "./index.ts";

const parse = (text: string) => parseProtobuf({ text, references: [] });
const hex = (text: string) => Buffer.from(text, "hex");

const schema = parse(`syntax = "proto3"; package p;
  message M {
    map<int32, string> map = 1;
    google.protobuf.Any any = 2;
    google.protobuf.Timestamp at = 3;
    google.protobuf.Value value = 4;
    google.protobuf.UInt64Value count = 5;
    repeated sint32 list = 6;
    bytes data = 7;
    double real = 8;
  }`);

// The bytes are those of Confluent's Java serializer.
test.each([
  ['{"map":{"10":"a","2":"","0":"b"}}', "0a05080a1201610a04080212000a050800120162"],
  ['{"any":{"list":[-1],"@type":"t/p.M"}}', "120c0a05742f702e4d1203320101"],
  ['{"any":{"typeUrl":"t/q.X","value":"CgFh"}}', "120c0a05742f712e5812030a0161"],
  [
    '{"any":{"value":"1s","@type":"t/google.protobuf.Duration"}}',
    "12200a1a742f676f6f676c652e70726f746f6275662e4475726174696f6e12020801",
  ],
  ['{"at":"1969-12-31T23:59:59.500Z"}', "1a1108ffffffffffffffffff011080cab5ee01"],
  ['{"value":{"2":null,"1":[]}}', "22142a120a070a0132120208000a070a013112023200"],
  ['{"count":"0"}', "2a00"],
])("encodes and decodes %s", (json, bytes) => {
  expect(Buffer.from(schema.encode(json)).toString("hex")).toBe(`00${bytes}`);
  expect(schema.decode(hex(`00${bytes}`))).toBe(json);
});

test.each([
  ['{"any":{"@type":"t/q.X","n":1}}', "the schema lacks its type"],
  ['{"any":{"@type":"t/q.X","value":"CgFh"}}', "the schema lacks its type"],
  ['{"any":{"value":"CgFh"}}', 'a type URL in "@type"'],
  ['{"map":{"1":"a","01":"b"}}', "distinct int32 keys"],
  ['{"list":[2147483648]}', "p.M.list: expected a value of the type sint32"],
  ['{"list":["0x10"]}', "type sint32"],
  ['{"count":"1f"}', "type uint64"],
  ['{"real":"0b1"}', "type double"],
  ['{"data":"a b"}', "type bytes"],
  ['{"data":"YQ==YQ=="}', "type bytes"],
  ['{"at":"yesterday"}', "p.M.at: expected a google.protobuf.Timestamp"],
  ['{"other":1}', 'has no field "other"'],
])("rejects %s", (json, message) => {
  expect(() => schema.encode(json)).toThrow(message);
});

test("accepts decimal numbers in quotes, and base64 with line breaks", () => {
  const payload = schema.encode('{"list":["1e1","010"],"data":"_-8A\\nYQ==\\n","real":"-.5"}');
  expect(schema.decode(payload)).toBe('{"list":[10,10],"data":"/+8AYQ==","real":-0.5}');
});

test("reads a missing value of an open enum as 0, although Confluent has sorted it", () => {
  const text = 'syntax = "proto3"; message M { map<string, E> m = 1; } enum E { BAD = -1; ZERO = 0; }';
  expect(parseProtobuf({ text, references: [], isStored: true }).decode(hex("000a00"))).toBe('{"m":{"":"ZERO"}}');
});

test("keeps the bytes of an Any whose type only the encoding schema knows", () => {
  const text = 'syntax = "proto3"; message M { google.protobuf.Any any = 1; }';
  const knowing = parse(`${text} message Token { string value = 1; }`);
  const payload = knowing.encode('{"any":{"@type":"t/Token","value":"abc"}}');
  expect(knowing.encode(parse(text).decode(payload))).toEqual(payload);
});

test("merges the occurrences of a message, and keeps the last field of a oneof", () => {
  const merged = parse('syntax = "proto3"; message M { M m = 1; oneof o { int32 a = 2; int32 b = 3; } bool c = 4; }');
  const losses: string[] = [];
  const json = merged.decode(hex("000a0220010a0410011800"), { onLoss: (loss) => losses.push(loss) });
  expect([json, losses]).toEqual(['{"m":{"b":0,"c":true}}', [expect.stringContaining("M.a")]]);
});

test("reads a group whether the schema declares it as a group or, as the Java serializer does, as a message", () => {
  const group = parse("message M { optional group G = 16 { optional int32 n = 1; } }");
  const message = parse("message M { optional G g = 16; message G { optional int32 n = 1; } }");
  const payload = group.encode('{"g":{"n":1}}');
  expect(payload).toEqual(hex("00830108018401"));
  expect([group.decode(payload), message.decode(payload)]).toEqual(['{"g":{"n":1}}', '{"g":{"n":1}}']);
});

test("selects the messages of the file that a schema only imports publicly", () => {
  expect(parse('import public "google/type/date.proto";').decode(hex("000801"))).toBe('{"year":1}');
});

test("prints the shortest digits of a float on request", () => {
  const floats = parse(`syntax = "proto3"; message M {
    float a = 1; repeated float b = 2; map<string, float> c = 3; google.protobuf.FloatValue d = 4; double e = 5; }`);
  const json = '{"a":19.99,"b":[-0.0,"NaN",3.4028235e+38,1e-45],"c":{"k":0.1},"d":0.3,"e":19.989999771118164}';
  expect(floats.decode(floats.encode(json), { logicalTypes: true })).toBe(json);
  expect(floats.decode(floats.encode(json))).toContain('"a":19.989999771118164');
});

test.each([
  ["0a00", '{"v":null}', []],
  ["12050a03615f62", '{"f":"aB"}', []],
  ["120b0a0261420a000a03615f31", '{"f":"ab,a1"}', ["FieldMask"]],
  ["18017801", '{"n":1}', ["field 15 of M, which the schema does not declare"]],
  ["3005", "{}", ["its enum does not declare"]],
])("decodes %s as %s, and reports what that omits", (bytes, json, expected) => {
  const odd = parse(`enum E { A = 0; } message M {
    optional google.protobuf.Value v = 1; optional google.protobuf.FieldMask f = 2; optional int32 n = 3;
    map<int32, int32> m = 4; optional google.protobuf.Duration d = 5; optional E e = 6; }`);
  expect(() => odd.decode(hex("0018011a0161"), { onLoss() {} })).toThrow("wrong wire type");
  const losses: string[] = [];
  expect(odd.decode(hex(`00${bytes}`), { onLoss: (loss) => losses.push(loss) })).toBe(json);
  expect(losses).toEqual(expected.map((text) => expect.stringContaining(text)));
  expect(odd.decode(odd.encode(json))).toBe(json);
});

test("does not decode a MessageSet as an empty message", () => {
  const set = parse("message S { option message_set_wire_format = true; extensions 4 to max; }");
  expect(() => set.decode(hex("000b100a1a0208070c"))).toThrow("message_set_wire_format");
});
