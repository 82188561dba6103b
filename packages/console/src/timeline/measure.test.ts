import { expect, test } from "vitest";
import { highestOf, ratesOf, stepsOf } from "./measure.ts";

const steps = { fromMs: 1000, toMs: 2000, stepMs: 250 };

test("rates are per second, and 0 without samples", () => {
  const samples = [
    [1000, 5],
    [1249, 5],
    [1800, 1],
    [2500, 100],
  ] as const;
  expect(ratesOf(samples, steps)).toEqual([
    [1125, 40],
    [1375, 0],
    [1625, 0],
    [1875, 4],
  ]);
});

test("the highest of each step is kept", () => {
  const samples = [
    [1800, 3],
    [1000, 5],
    [1249, 7],
    [10, 100],
  ] as const;
  expect(highestOf(samples, steps)).toEqual([
    [1125, 7],
    [1875, 3],
  ]);
});

test("a longer range has longer steps, not more steps", () => {
  expect(ratesOf([], stepsOf(0, 86_400_000))).toHaveLength(400);
  expect(stepsOf(0, 0).stepMs).toBeGreaterThan(0);
});
