import { expect, test } from "vitest";
import { digestOf, digestOfSmall, digestsOfParts } from "./value-digest.ts";

test("equal values have the same digest, whatever the order of their members", () => {
  const map = (...keys: string[]) => new Map(keys.map((key) => [key, new Set(keys)]));
  expect(digestOf({ a: 0, b: map("x", "y"), c: Buffer.of(1), d: undefined })).toBe(
    digestOf({ c: Uint8Array.of(1), b: map("y", "x"), a: -0 }),
  );
});

test("a hole in an array counts as undefined", () => {
  expect(digestOf(Object.assign([], { 2: "a" }))).toBe(digestOf([undefined, undefined, "a"]));
});

test("a large value is digested in small parts, which notice a change but not the order of a Map", () => {
  const entries = Array.from({ length: 6000 }, (_, at) => [at, { list: [at, 0] }] as const);
  const sumOf = (value: object) => digestsOfParts(value).reduce((sum, digest) => (sum + digest) | 0, 0);
  const state = { items: new Map(entries) };
  expect([digestOfSmall(state), digestsOfParts(state).toArray().length]).toEqual([null, 6000]);
  expect(sumOf({ items: new Map(entries.toReversed()) })).toBe(sumOf(state));
  expect(sumOf({ items: new Map(entries).set(5, { list: [6, 0] }) })).not.toBe(sumOf(state));
  expect(sumOf({ other: state.items })).not.toBe(sumOf(state));
});

test("similar values have different digests", () => {
  const values: unknown[] = [null, true, "true", "", [], {}, new Set(), [[]], [null], 1n, new Date(1), Buffer.of(1)];
  for (let a = 0; a < 60; a++) {
    for (let b = 0; b < 60; b++) values.push({ a, b }, [a, b], a + b / 64, `${"x".repeat(a)}${b}`);
  }
  expect(new Set(values.map(digestOf)).size).toBe(values.length);
});

test("the digest is part of the stored format", () => {
  expect(digestOf({ text: ["é", "x".repeat(30)], at: new Date(5), bytes: Buffer.of(1), n: 1.5 })).toMatchInlineSnapshot(
    `1307851442`,
  );
});
