import { expect, test } from "vitest";
import type { TimelineEvent, TimelineKind } from "../../timeline/timeline.ts";
import { latestBursts } from "./latest-events.ts";

const event = (atMs: number, node: number, kind: TimelineKind): TimelineEvent => ({
  atMs,
  node,
  kind,
  text: `${kind} ${atMs}`,
});
const timelineOf = (events: readonly TimelineEvent[]) => {
  return { title: "", fromMs: 0, toMs: 1e6, isWallClock: true, nodes: [], events, series: [] };
};

test("groups bursts of events into one line, newest first", () => {
  const fenced = event(50_000, 3, "fencing");
  const shrunk = Array.from({ length: 100 }, (_, index) => event(50_001 + index, 3, "isr"));
  const timeline = timelineOf([event(1000, 1, "election"), event(30_000, 1, "election"), fenced, ...shrunk]);
  expect(latestBursts(timeline, 3)).toEqual([
    { first: shrunk[0], count: 100 },
    { first: fenced, count: 1 },
    { first: event(30_000, 1, "election"), count: 1 },
  ]);
  expect(latestBursts(timelineOf([]), 3)).toEqual([]);
});
