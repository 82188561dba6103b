import { expect, test } from "vitest";
import { javaStringHashCode, partitionOfKey } from "./partition-of-key.ts";

// Computed by Java's String.hashCode.
test.each([
  ["", 0],
  ["a", 97],
  ["abc", 96354],
  ["my-consumer-group", 1513705513],
  ["connect-cluster", 1440343063],
  ["grüße-ß-€-😀", -595531704],
  ["polygenelubricants", -(2 ** 31)],
])("%s hashes as in Java", (text, hash) => {
  expect(javaStringHashCode(text)).toBe(hash);
});

test("uses the absolute value of a negative hash, and 0 for the minimum", () => {
  expect(partitionOfKey("grüße-ß-€-😀", 50)).toBe(4);
  expect(partitionOfKey("polygenelubricants", 50)).toBe(0);
  expect(partitionOfKey("my-consumer-group", 50)).toBe(13);
});
