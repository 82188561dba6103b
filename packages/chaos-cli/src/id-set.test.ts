import { expect, it } from "vitest";
import { IdSet } from "./id-set.ts";

it("holds each number once, including distant ones", () => {
  const ids = new IdSet();
  for (const id of [100_000, 0, 7, 8, 7]) ids.add(id);
  expect([...ids]).toEqual([0, 7, 8, 100_000]);
  expect(ids.size).toBe(4);
  expect([ids.has(7), ids.has(9), ids.has(10_000_000)]).toEqual([true, false, false]);
});

it("a copy is independent of the original", () => {
  const ids = new IdSet();
  ids.add(1);
  const copy = ids.copy();
  ids.add(2);
  expect([[...copy], [...ids]]).toEqual([[1], [1, 2]]);
});
