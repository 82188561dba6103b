import { expect, test } from "vitest";
import type { Timeline } from "../../timeline/timeline.ts";
import { apiQueryFor, queryFor, rangeIn, shownIn } from "./timeline-range.ts";

const TIMELINE: Timeline = {
  title: "",
  fromMs: 1000,
  toMs: 5000,
  isWallClock: true,
  nodes: [],
  events: [],
  series: [],
};

test("a view at the end of the timeline keeps following it", () => {
  expect(queryFor({ last: "60" }, TIMELINE, { fromMs: 3000, toMs: 5040 })).toEqual({ last: "60" });
});

test("a view of a past moment gets a permanent address", () => {
  const query = queryFor({}, TIMELINE, { fromMs: 2000.5, toMs: 3000.5 });
  expect(rangeIn(query)).toEqual({ kind: "fixed", window: { fromMs: 1000, toMs: 5000 } });
  expect(shownIn(query)).toEqual({ fromMs: 2000, toMs: 3001 });
  expect(apiQueryFor(rangeIn(query), 9000)).toEqual({ from: 1000, to: 5000 });
  expect(shownIn(queryFor(query, TIMELINE, { fromMs: 960, toMs: 5040 }))).toBeUndefined();
});

test("an invalid address shows the default range", () => {
  for (const query of [{}, { last: "7" }, { from: "5", to: "1" }, { from: "x", to: "9" }]) {
    expect(rangeIn(query)).toEqual({ kind: "last", minutes: 15 });
  }
  expect(shownIn({ shows: "soon" })).toBeUndefined();
  expect(apiQueryFor(rangeIn({ last: "60" }), 3_600_000)).toEqual({ from: 0, to: 3_600_000 });
});
