import { expect, test } from "vitest";
import { hasSettled, isWarm, repeatIfStolen, type WarmUpTurn } from "./rules.ts";

function turnsOf(values: readonly number[], compilerShare?: number): WarmUpTurn[] {
  return values.map((value) => ({ figures: [value], ...(compilerShare !== undefined && { compilerShare }) }));
}

test.each([
  [[], false],
  [[100, 100, 100], false],
  [[100, 100, 110, 110], true],
  [[100, 100, 111, 111], false],
  [[111, 111, 100, 100], false],
  [[10, 30, 70, 100, 101, 99, 100, 300, 102], true],
  [[Number.NaN, Number.NaN, Number.NaN, Number.NaN], false],
])("warm-up results %j have settled: %s", (results, expected) => {
  expect(hasSettled(turnsOf(results))).toBe(expected);
});

test("a JVM that gains 4% in each turn never settles, even if its compiler is quiet", () => {
  const turns = turnsOf(
    Array.from({ length: 60 }, (_, index) => 1.04 ** index),
    0,
  );
  expect(turns.filter((_, index) => hasSettled(turns.slice(0, index + 1)))).toEqual([]);
});

test("a slower drift adds up in a long warm-up", () => {
  expect(
    hasSettled(
      turnsOf(
        Array.from({ length: 36 }, (_, index) => 1.01 ** index),
        0,
      ),
    ),
  ).toBe(false);
});

test("a JVM on a plateau settles only when its compiler is quiet", () => {
  const busy = turnsOf(Array(6).fill(100), 0.2);
  expect(hasSettled(busy)).toBe(false);
  expect(hasSettled([...busy, ...turnsOf([100], 0.01)])).toBe(false);
  expect(hasSettled([...busy, ...turnsOf([100, 100, 100], 0.01)])).toBe(true);
});

const LONG = { totalS: 150, inCaseS: 150 };

test("a JVM that passes once by noise is not warm", () => {
  const turns = turnsOf([100, 105, 110, 115, 120, 125, 130, 118], 0);
  expect(hasSettled(turns)).toBe(true);
  expect(isWarm(turns, LONG)).toBe(false);
});

test.each([
  { count: 7, share: 0, load: LONG, expected: false },
  { count: 8, share: 0, load: LONG, expected: true },
  { count: 8, share: 0, load: { totalS: 149, inCaseS: 149 }, expected: false },
  { count: 8, share: 0, load: { totalS: 150, inCaseS: 32 }, expected: true },
  { count: 8, share: Number.NaN, load: { totalS: 900, inCaseS: 149 }, expected: false },
  { count: 8, share: Number.NaN, load: LONG, expected: true },
  { count: 4, share: undefined, load: { totalS: 8, inCaseS: 8 }, expected: true },
])(
  "$count equal turns with compiler share $share and $load are warm: $expected",
  ({ count, share, load, expected }) => {
    expect(isWarm(turnsOf(Array(count).fill(100), share), load)).toBe(expected);
  },
);

test("every figure must settle", () => {
  expect(hasSettled([8, 6, 4, 2].map((cpu) => ({ figures: [1, cpu] })))).toBe(false);
});

test.each([
  [[0.1], 0],
  [[Number.NaN], 0],
  [[0.2, 0], 1],
  [[0.2, 0.3, 0.4, 0], 2],
])("with steal times %j, a turn is repeated %i times", async (steals, repeats) => {
  const turn = await repeatIfStolen(async (repeat) => ({ repeat, stolen: steals[repeat]! }));
  expect(turn.repeat).toBe(repeats);
});
