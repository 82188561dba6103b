import { expect, test } from "vitest";
import { digestOf } from "./value-digest.ts";

test("equal values have the same digest, whatever the order of their members", () => {
  const map = (...keys: string[]) => new Map(keys.map((key) => [key, new Set(keys)]));
  expect(digestOf({ a: 0, b: map("x", "y"), c: Buffer.of(1), d: undefined })).toBe(
    digestOf({ c: Uint8Array.of(1), b: map("y", "x"), a: -0 }),
  );
});

test("similar values have different digests", () => {
  const values: unknown[] = [
    null,
    true,
    "true",
    "",
    [],
    {},
    new Set(),
    [[]],
    [null],
    1n,
    "1",
    new Date(1),
    Buffer.of(1),
  ];
  for (let a = 0; a < 60; a++) {
    for (let b = 0; b < 60; b++) values.push({ a, b }, [a, b], a + b / 64, `${"x".repeat(a)}${b}`);
  }
  expect(new Set(values.map(digestOf)).size).toBe(values.length);
});

test("the digest is part of the stored format", () => {
  expect(
    digestOf({ text: ["é", "x".repeat(30)], at: new Date(5), bytes: Buffer.of(1), n: 1.5 }),
  ).toMatchInlineSnapshot();
});
