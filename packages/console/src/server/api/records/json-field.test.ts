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
