import { expect, test } from "vitest";
import { filtersIn } from "./search.ts";
import { finderOf } from "./text-pattern.ts";

test("finds long texts where indexOf does", () => {
  // The prefixes of this word overlap themselves in many ways.
  let [text, previous] = ["a", "b"];
  while (text.length < 300) [text, previous] = [text + previous, text];
  for (let start = 0; start < 100; start++) {
    for (const wanted of [text.slice(start, start + 40), `${text.slice(start, start + 60)}b`]) {
      for (const from of [0, start + 1, 340]) expect(finderOf(wanted)(text, from)).toBe(text.indexOf(wanted, from));
    }
  }
});

test("rejects too many filters and too long a path", () => {
  expect(() => filtersIn(new URLSearchParams("search=a&".repeat(11)))).toThrow("at most 10 filters");
  expect(() => filtersIn(new URLSearchParams(`field=${"a.".repeat(32)}`))).toThrow("at most 32 steps");
});
