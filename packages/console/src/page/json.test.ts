import { expect, test } from "vitest";
import { layOutJson } from "./json.ts";

const laidOut = (json: string) =>
  layOutJson(json)
    .map(({ text }) => text)
    .join("");

test("formats JSON like JSON.stringify", () => {
  const value = { a: [1, 2.5, { b: null }], 'c"d:{': "x, y", empty: {}, none: [], nested: [[]] };
  expect(laidOut(JSON.stringify(value))).toBe(JSON.stringify(value, null, 2));
  expect(laidOut(JSON.stringify(value, null, 7))).toBe(JSON.stringify(value, null, 2));
});

test("keeps all digits of numbers, and duplicate keys", () => {
  expect(laidOut('{"a":12345678901234567890,"a":1.0}')).toBe('{\n  "a": 12345678901234567890,\n  "a": 1.0\n}');
});

test("formats truncated JSON as far as possible", () => {
  expect(laidOut('{"a":[1,{"b":"unfini')).toBe('{\n  "a": [\n    1,\n    {\n      "b": "unfini');
  expect(laidOut("}}")).toBe("\n}\n}");
});

test("distinguishes keys from values", () => {
  const kinds = layOutJson('{"a":"b","c":true}').filter(({ kind }) => kind !== "space" && kind !== "mark");
  expect(kinds.map(({ kind, text }) => `${kind} ${text}`)).toEqual([
    'name "a"',
    'string "b"',
    'name "c"',
    "literal true",
  ]);
});
