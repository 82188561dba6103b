import { assert, option, property, uint8Array } from "fast-check";
import { expect, it } from "vitest";
import { recordFromJson, recordToJson } from "./record-json.ts";

const parse = (text: string) => recordFromJson(Buffer.from(text), "line 3");
const text = (bytes: Uint8Array | null) => bytes && Buffer.from(bytes).toString();

it("round-trips arbitrary bytes", () => {
  const bytes = option(uint8Array({ maxLength: 8 }));
  assert(
    property(bytes, bytes, bytes, (key, value, header) => {
      const position = { topic: "t", partition: 2, offset: 17, timestamp: 1000 };
      const record = { key, value, headers: [{ key: "h", value: header }] };
      const read = parse(JSON.stringify(recordToJson({ ...position, ...record })));
      const plain = (each: Uint8Array | null) => each && [...each];
      expect([read.partition, read.timestamp]).toEqual([2, 1000]);
      expect([read.key, read.value, read.headers[0]!.value].map(plain)).toEqual([key, value, header].map(plain));
    }),
  );
});

it("accepts the short header form and serializes non-strings as JSON", () => {
  const { key, value, headers, partition } = parse('{"key": 1, "value": {"a": true}, "headers": {"h": "x"}}');
  expect([text(key), text(value), headers.map((each) => [each.key, text(each.value)])]).toEqual([
    "1",
    '{"a":true}',
    [["h", "x"]],
  ]);
  expect(partition).toBeNull();
  expect(parse("{}")).toMatchObject({ key: null, value: null, headers: [] });
});

it.each([
  ["{", "line 3 is not JSON"],
  ["[1]", "line 3 is not a JSON object"],
  ['{"valu": "x"}', 'unknown field "valu"'],
  ['{"headers": 1}', "headers must be an object"],
  ['{"headers": [1]}', "a header must have a string key"],
  ['{"headers": [null]}', "a header must have a string key"],
  ['{"valueBase64": 1}', "valueBase64 must be a string"],
  ['{"partition": "1"}', "partition must be a non-negative integer"],
  ['{"timestamp": -1}', "timestamp must be a non-negative integer"],
])("explains why %s is invalid", (line, message) => expect(() => parse(line)).toThrow(message));
