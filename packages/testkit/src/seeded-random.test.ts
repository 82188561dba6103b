import { expect, it } from "vitest";
import { SeededRandom } from "./seeded-random.ts";

const draw = (seed: number, count: number) => {
  const random = new SeededRandom(seed);
  return Array.from({ length: count }, () => random.next());
};

it("draws the same numbers for the same seed, and different ones for the next seed", () => {
  expect(draw(7, 20)).toEqual(draw(7, 20));
  expect(draw(7, 20)).not.toEqual(draw(8, 20));
});

it("draws uniformly", () => {
  const drawn = draw(1, 10_000);
  expect(drawn.every((each) => each >= 0 && each < 1)).toBe(true);
  for (let tenth = 0; tenth < 10; tenth++) {
    const count = drawn.filter((each) => Math.floor(each * 10) === tenth).length;
    expect(Math.abs(count - 1000)).toBeLessThan(150);
  }
});

it("picks every item, and numbers within the limits", () => {
  const random = new SeededRandom(3);
  const picked = Array.from({ length: 100 }, () => random.pick(["a", "b", "c"]));
  expect(new Set(picked)).toEqual(new Set(["a", "b", "c"]));
  const between = Array.from({ length: 100 }, () => random.between(5, 9));
  expect(new Set(between)).toEqual(new Set([5, 6, 7, 8, 9]));
  expect(random.shuffled([1, 2, 3, 4]).sort()).toEqual([1, 2, 3, 4]);
});
