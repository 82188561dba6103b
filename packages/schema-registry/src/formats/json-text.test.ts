import { expect, test } from "vitest";
import { InvalidDataError, InvalidSchemaError } from "./format.ts";
import { parseJson, printJson } from "./json-text.ts";
import { LIMITS } from "./limits.ts";

const parsed = (text: string) => parseJson(text, InvalidSchemaError);

test("keeps the digits of numbers and the order of members", () => {
  const text = '{"b":9223372036854775807,"1":[1.0,-1e400,null,true],"__proto__":"é\\n"}';
  expect(printJson(parsed(text).value)).toBe(text);
});

test("knows the position of a member", () => {
  const { value, positionOf } = parsed('{\n  "a": [1, 2]\n}');
  expect(positionOf(value as object, "a")).toBe("line 2, column 8");
});

test.each(["", "{", '{"a":1,}', "[1] x", "01", "{a:1}", '"\\x"', "NaN", '"a\nb"'])(
  "rejects %j with a position",
  (text) => {
    expect(() => parsed(text)).toThrow(/invalid JSON at line \d+, column \d+/);
  },
);

test.each([300, 100_000])("rejects %i levels of nesting", (depth) => {
  expect(() => parsed("[".repeat(depth) + "]".repeat(depth))).toThrow("nested more than");
});

test("limits the objects and arrays of a schema, but not those of data", { tags: "long" }, () => {
  const text = `[${"[],".repeat(LIMITS.containers)}0]`;
  expect(() => parsed(text)).toThrow("more than 400000 objects and arrays");
  expect(() => parseJson("[[],[]]", InvalidSchemaError, false, 2)).toThrow("more than 2 objects and arrays");
  expect(parseJson(text, InvalidDataError).value).toHaveLength(LIMITS.containers + 1);
});

test("reads non-finite numbers and ignores trailing text only if it is lenient", () => {
  expect(parseJson("[NaN,-Infinity,+INF]}", InvalidSchemaError, true).value).toEqual(["NaN", "-Infinity", "Infinity"]);
});
