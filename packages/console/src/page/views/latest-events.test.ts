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
  const rest = { ...event(50_200, 3, "isr"), count: 13 };
  const timeline = timelineOf([event(1000, 1, "election"), event(30_000, 1, "election"), fenced, ...shrunk, rest]);
  expect(latestBursts(timeline, 3)).toEqual([
    { event: shrunk[0], others: 112 },
    { event: fenced, others: 0 },
    { event: event(30_000, 1, "election"), others: 0 },
  ]);
  expect(latestBursts(timelineOf([]), 3)).toEqual([]);
});

test("a normal startup shows only its results", () => {
  const [elected, ready] = [event(300, 2, "election"), event(400, 1, "process")];
  const stall = { ...event(500, 1, "stall"), endMs: 900 };
  const timeline = timelineOf([event(100, 1, "process"), event(200, 1, "election"), elected, ready, stall]);
  expect(latestBursts(timeline, 4)).toEqual([ready, elected].map((result) => ({ event: result, others: 0 })));
});
