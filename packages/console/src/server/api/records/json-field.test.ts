import { expect, it } from "vitest";
import { hasJsonField } from "./json-field.ts";

it("accepts JSON that is too long to parse, so that a search omits no match", () => {
  const padding = " ".repeat(4 * 1024 * 1024);
  expect(['{"a":1}', `{"a":1}${padding}`, `a${padding}`].map((json) => hasJsonField("a", "2")(json))).toEqual([
    false,
    true,
    false,
  ]);
});

it("reads a quoted name literally", () => {
  const objects = ['{"*":1}', '{"x":1}', '{"a.b":1}', '{"a":{"b":1}}'];
  const matching = (path: string) => objects.filter((json) => hasJsonField(path, "1")(json));
  expect(matching('$["*"]')).toEqual(['{"*":1}']);
  expect(matching("$.*")).toEqual(objects.slice(0, 3));
  expect(matching('$["a.b"]')).toEqual(['{"a.b":1}']);
  expect(matching("a.b")).toEqual(objects.slice(2));
  expect(matching('$["a"]["b"]')).toEqual(objects.slice(3));
  expect(hasJsonField('$.x["0"]', "1")('{"x":[{"0":1}]}')).toBe(true);
});

it("takes no name of plain JSON for a union, and descends no deeper than the path", () => {
  expect(hasJsonField("a", "1")('{"\\ud800x":{"a":1}}')).toBe(false);
  expect(hasJsonField("a", "1")(`${'{"\\ud800":'.repeat(20_000)}1${"}".repeat(20_000)}`)).toBe(false);
});

it("ignores a byte order mark, and finds an empty string by its quotes", () => {
  expect(['\ufeff{"a":""}', '{"a":"x"}'].map((json) => hasJsonField("a", '""')(json))).toEqual([true, false]);
});
