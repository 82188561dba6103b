import { expect, test } from "vitest";
import { hasSettled, repeatIfStolen } from "./rules.ts";

test.each([
  [[], false],
  [[100], false],
  [[100, 114], true],
  [[114, 100], true],
  [[100, 115], false],
  [[115, 100], false],
  [[100, 100, 200], false],
  [[10, 100, 101], true],
  [[Number.NaN, Number.NaN], false],
])("warm-up results %j have settled: %s", (results, expected) => {
  expect(hasSettled(results)).toBe(expected);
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

test("a slow trend does not settle if three results must agree", () => {
  expect([hasSettled([100, 90, 81]), hasSettled([100, 90, 81], 3), hasSettled([100, 90, 95], 3)]).toEqual([
    true,
    false,
    true,
  ]);
});
