import { expect, it } from "vitest";
import { matchesPattern, selectsTopic } from "./topic-patterns.ts";

it.each([
  ["orders", "orders", true],
  ["orders", "orders.eu", false],
  ["orders*", "orders", true],
  ["*.eu", "orders.eu", true],
  ["o*.*u", "orders.eu", true],
  ["a.b", "a-b", false],
  ["ab*ba", "aba", false],
  ["*ab*b", "ab", false],
])("the pattern %s matches %s: %s", (pattern, name, expected) => {
  expect(matchesPattern(pattern, name)).toBe(expected);
});

it("selects the brokers' own topics only by name", () => {
  const names = ["orders", "_own", "__consumer_offsets", "_confluent-metrics", "_confluent-license"];
  const selected = names.filter((name) => selectsTopic(["*", "__*", "_confluent-license"], name));
  expect(selected).toEqual(["orders", "_own", "_confluent-license"]);
});
