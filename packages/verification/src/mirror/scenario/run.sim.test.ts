/** @module-tag long */
import { seeds } from "@chronik/testkit/test-size";
import { expect, it } from "vitest";
import { runMirrorSeed } from "./run.ts";

it("the first seeds pass, and their consumers read records", () => {
  const outcomes = seeds(6).map((seed) => runMirrorSeed(seed));
  expect(outcomes.map(({ violation }) => violation)).toEqual(outcomes.map(() => null));
  expect(outcomes.some(({ recordCount }) => recordCount > 0)).toBe(true);
});

it("a seed always produces the same run", () => {
  expect(runMirrorSeed(5).traceHash).toBe(runMirrorSeed(5).traceHash);
});
