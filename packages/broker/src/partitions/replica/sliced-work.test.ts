import { expect, test } from "vitest";
import { ManualTurns } from "../../testing/turns.ts";
import { SlicedWork } from "./sliced-work.ts";

test("runs a little work synchronously and the rest over several event loop turns, in order", () => {
  const turns = new ManualTurns();
  const work = new SlicedWork(turns, 3);
  const done: number[] = [];
  const add = (...numbers: number[]) => {
    for (const number of numbers) work.add(() => done.push(number));
    work.run();
    return done.length;
  };
  expect(add(1, 2, 3)).toBe(3);
  expect(add(4, 5, 6, 7)).toBe(6);
  // New work does not overtake queued work.
  expect(add(8, 9, 10)).toBe(6);
  turns.next();
  expect(done).toHaveLength(9);
  turns.next();
  expect(done).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect(add(11)).toBe(11);
});
