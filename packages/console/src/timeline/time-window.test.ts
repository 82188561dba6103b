import { expect, test } from "vitest";
import { firstFrom, moved, zoomed } from "./time-window.ts";

const bounds = { fromMs: 0, toMs: 1000 };

test("a moved window stays within the bounds and keeps its length", () => {
  expect(moved({ fromMs: 100, toMs: 300 }, 50, bounds)).toEqual({ fromMs: 150, toMs: 350 });
  expect(moved({ fromMs: 100, toMs: 300 }, -500, bounds)).toEqual({ fromMs: 0, toMs: 200 });
  expect(moved({ fromMs: 100, toMs: 300 }, 5000, bounds)).toEqual({ fromMs: 800, toMs: 1000 });
  expect(moved({ fromMs: -500, toMs: 5000 }, 0, bounds)).toEqual(bounds);
});

test("zooming keeps the time under the pointer in place", () => {
  expect(zoomed({ fromMs: 0, toMs: 1000 }, { factor: 0.5, aroundMs: 800 }, bounds)).toEqual({ fromMs: 400, toMs: 900 });
  expect(zoomed({ fromMs: 400, toMs: 900 }, { factor: 100, aroundMs: 800 }, bounds)).toEqual(bounds);
  const closest = zoomed({ fromMs: 400, toMs: 900 }, { factor: 1e-9, aroundMs: 800 }, bounds);
  expect(closest.toMs - closest.fromMs).toBeCloseTo(2);
});

test("finds the first item at or after a time", () => {
  const items = [1, 3, 3, 7];
  const found = [0, 1, 2, 3, 4, 8].map((ms) => firstFrom(items, ms, (item) => item));
  expect(found).toEqual([0, 0, 1, 1, 3, 4]);
});
