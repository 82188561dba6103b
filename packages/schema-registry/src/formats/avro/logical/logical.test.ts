import { expect, test } from "vitest";
import type { EncodeOptions } from "../../format.ts";
import { parseSchema } from "../../parse-schema.ts";

const parse = (schema: unknown) => parseSchema("AVRO", { text: JSON.stringify(schema), references: [] });
const encode = (schema: unknown, json: string, logicalTypes: EncodeOptions["logicalTypes"] = "auto") =>
  Buffer.from(parse(schema).encode(json, undefined, { logicalTypes })).toString("hex");
const decode = (schema: unknown, hex: string, logicalTypes = true) =>
  parse(schema).decode(Buffer.from(hex, "hex"), { logicalTypes });

const long = (logicalType: string) => ({ type: "long", logicalType });
const fixed = (size: number, more: object) => ({ ...more, type: "fixed", name: "F", size });
const DECIMAL = { type: "bytes", logicalType: "decimal", precision: 12, scale: 2 };
const BIG_DECIMAL = { type: "bytes", logicalType: "big-decimal" };
const DATE = { type: "int", logicalType: "date" };
const TIME = { type: "int", logicalType: "time-millis" };
const TIMESTAMP = long("timestamp-millis");
const UUID = fixed(16, { logicalType: "uuid" });
const DURATION = fixed(12, { logicalType: "duration" });

test.each([
  [DECIMAL, "12.34", "04d2"],
  [DECIMAL, "0.00", "00"],
  [DECIMAL, "1.28", "0080"],
  [DECIMAL, "-1.28", "80"],
  [DECIMAL, "125.94", "3132"],
  [{ ...DECIMAL, precision: 30, scale: 0 }, "18446744073709551616", "010000000000000000"],
  [fixed(6, DECIMAL), "-0.01", "ffffffffffff"],
  [BIG_DECIMAL, "1.50", "04009604"],
  [BIG_DECIMAL, "1e3", "020105"],
  [DATE, '"1969-12-31"', "01"],
  [DATE, '"0001-01-01"', "f3e457"],
  [TIME, '"00:00:01.001"', "d20f"],
  [long("time-micros"), '"00:00:00.000001"', "02"],
  [TIMESTAMP, '"2023-11-14T22:13:20.000Z"', "80a0abfef962"],
  [long("timestamp-micros"), '"1969-12-31T23:59:59.999999Z"', "01"],
  [long("timestamp-nanos"), '"1677-09-21T00:12:43.145224192Z"', "ffffffffffffffffff01"],
  [long("local-timestamp-millis"), '"1970-01-01T00:00:00.001"', "02"],
  [long("local-timestamp-micros"), '"1970-01-01T00:00:00.000001"', "02"],
  [long("local-timestamp-nanos"), '"1969-12-31T23:59:59.999999999"', "01"],
  [UUID, '"123e4567-e89b-12d3-a456-426614174000"', "123e4567e89b12d3a456426614174000"],
  [DURATION, '{"months":1,"days":2,"milliseconds":4294967295}', "0100000002000000ffffffff"],
  [["null", DECIMAL], '{"bytes":12.34}', "020404d2"],
  // These have no readable form.
  [TIMESTAMP, "9223372036854775807", "feffffffffffffffff01"],
  [TIME, "-1", "01"],
  [long("date"), "1", "02"],
  [BIG_DECIMAL, '"\\u0004"', "04"],
])("converts %j %s, and its underlying form", (type, json, hex) => {
  expect(encode(type, json)).toBe(hex);
  expect(decode(type, hex)).toBe(json);
  const schema = parse(type);
  expect(Buffer.from(schema.encode(schema.decode(Buffer.from(hex, "hex")))).toString("hex")).toBe(hex);
});

test("prints the underlying types by default", () => {
  expect([decode(DECIMAL, "04d2", false), decode(DATE, "01", false)]).toEqual(['"\\u0004Ò"', "-1"]);
});

test.each([
  [DECIMAL, "1234.000e-2", "12.34"],
  [DECIMAL, "-0e999999999999", "0.00"],
  [DECIMAL, '"\\u0004Ò"', "12.34"],
  [TIMESTAMP, '"2024-05-31 14:30+05:30"', '"2024-05-31T09:00:00.000Z"'],
  [TIMESTAMP, '"9999-12-31T23:59:59-05:00"', '"+010000-01-01T04:59:59.000Z"'],
  [long("timestamp-micros"), '"+010000-01-01T04:59:59.000Z"', '"+010000-01-01T04:59:59.000000Z"'],
  [DATE, '"-000001-12-31"', '"-000001-12-31"'],
  [TIME, '"14:30:00.250000"', '"14:30:00.250"'],
  [DURATION, '{"days":1}', '{"months":0,"days":1,"milliseconds":0}'],
  [["null", DATE], '"2024-02-29"', '{"int":"2024-02-29"}'],
  [[DATE, "string"], '"2024-02-29"', '{"string":"2024-02-29"}'],
  [{ type: "record", name: "R", fields: [{ name: "a", type: DECIMAL, default: "12" }] }, "{}", '{"a":125.94}'],
])("%j accepts %s", (type, json, decoded) => {
  expect(decode(type, encode(type, json))).toBe(decoded);
});

test.each<readonly [unknown, string, string]>([
  ...['"12.34"', '"12"', '"12,34"', '"£12"', '"n/a"', '""', '"zwölfhundert"'].map(
    (json) => [DECIMAL, json, "write a number without quotes"] as const,
  ),
  [["null", DECIMAL], "12.345", "more than 2 digits after the point"],
  [DECIMAL, "1e-999999999999", "more than 2 digits after the point"],
  [DECIMAL, "1e10", "more than 10 digits before the point"],
  [{ ...DECIMAL, precision: 2e9 }, "1e999999999", "more than 1000 digits"],
  [{ ...DECIMAL, precision: "12" }, '"12.34"', "precision or scale is invalid"],
  [fixed(2, DECIMAL), "1", "precision or scale is invalid"],
  [DATE, '"2023-02-29"', "not a date or time that exists"],
  [DATE, '"2024-05-31T14:30:00Z"', "is not a date such as"],
  [TIME, '"24:00"', "not a date or time that exists"],
  [TIMESTAMP, '"2024-05-31T14:30:00"', "has no time zone"],
  [TIMESTAMP, '"2024-05-31T14:30:00.0001Z"', "round it to 3 digits"],
  [TIMESTAMP, "1.5", "expected timestamp (long)"],
  [long("local-timestamp-millis"), '"2024-05-31T14:30:00Z"', "has a time zone"],
  [long("timestamp-nanos"), '"2300-01-01T00:00:00Z"', "outside the range"],
  [UUID, '"123e4567e89b12d3"', "is not a UUID"],
  [DURATION, '"P1M2DT3.004S"', "is not a duration"],
  [DURATION, '{"days":-1}', "is not a duration"],
  [DURATION, '{"hours":1}', "is not a duration"],
])("%j rejects %s", (type, json, message) => {
  expect(() => encode(type, json)).toThrow(message);
});

test("the option decides what a string means", () => {
  expect([encode(DECIMAL, '"12"', true), encode(DECIMAL, '"12"', false)]).toEqual(["04b0", "3132"]);
  expect(() => encode(DECIMAL, '"\\u0004Ò"', true)).toThrow("is not a decimal");
  expect(() => encode([DATE, "string"], '"2024-02-29"', true)).toThrow("matches both int and string");
  const uuid = { type: "string", logicalType: "uuid" };
  expect(encode(uuid, '"a"')).toBe("0261");
  expect(() => encode(uuid, '"a"', true)).toThrow("is not a UUID");
});
