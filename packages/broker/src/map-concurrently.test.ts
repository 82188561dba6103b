import { expect, it } from "vitest";
import { mapConcurrently } from "./map-concurrently.ts";

it("returns the results in item order once all have arrived", () => {
  const pending: (() => void)[] = [];
  const seen: (readonly string[])[] = [];
  mapConcurrently(
    [1, 2, 3],
    (item, done: (result: string) => void) => {
      if (item === 2) done("now 2");
      else pending.push(() => done(`later ${item}`));
    },
    (results) => seen.push(results),
  );
  pending[1]!();
  expect(seen).toEqual([]);
  pending[0]!();
  expect(seen).toEqual([["later 1", "now 2", "later 3"]]);
});

it("starts all items before it completes, and completes immediately without items", () => {
  const order: string[] = [];
  mapConcurrently(
    ["a", "b"],
    (item, done: (result: null) => void) => {
      order.push(item);
      done(null);
    },
    () => order.push("all"),
  );
  mapConcurrently(
    [],
    () => order.push("never"),
    (results) => order.push(`none of ${results.length}`),
  );
  expect(order).toEqual(["a", "b", "all", "none of 0"]);
});
