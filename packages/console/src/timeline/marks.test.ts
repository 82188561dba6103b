import { describe, expect, test } from "vitest";
import { barsOf, marksOf, reachOf } from "./marks.ts";
import { TimeScale } from "./time-window.ts";
import type { TimelineEvent } from "./timeline.ts";

const event = (atMs: number, endMs?: number): TimelineEvent => ({
  atMs,
  ...(endMs === undefined ? {} : { endMs }),
  node: 1,
  kind: "isr",
  text: "",
});
const scale = new TimeScale({ fromMs: 0, toMs: 1000 }, 1000);

describe("marks", () => {
  test("are placed at the times of their events", () => {
    const marks = marksOf([event(100), event(500)], scale);
    expect(marks.map(({ x, events }) => [x, events.length])).toEqual([
      [100, 1],
      [500, 1],
    ]);
  });

  test("group the events that they would cover, and never overlap", () => {
    const events = Array.from({ length: 20_000 }, (_, index) => event(index / 20));
    const marks = marksOf(events, scale);
    expect(marks.flatMap((mark) => mark.events)).toEqual(events);
    for (const [index, mark] of marks.slice(1).entries()) {
      const before = marks[index]!;
      expect(mark.x - before.x).toBeGreaterThan(reachOf(before.events.length));
    }
  });

  test("keep their groups while the window moves", () => {
    const events = Array.from({ length: 500 }, (_, index) => event(2000 + ((index * 7919) % 1000))).sort(
      (a, b) => a.atMs - b.atMs,
    );
    const groupsFrom = (fromMs: number) =>
      marksOf(events, new TimeScale({ fromMs, toMs: fromMs + 1000 }, 1000)).map((mark) => mark.events[0]!.atMs);
    const [before, after] = [groupsFrom(2000), groupsFrom(2150)];
    expect(after).toEqual(before.filter((atMs) => atMs >= after[0]!));
  });

  test("before the window are omitted", () => {
    expect(marksOf([event(100)], new TimeScale({ fromMs: 900, toMs: 1000 }, 1000))).toEqual([]);
  });
});

describe("bars", () => {
  test("span their events and are clipped to the window", () => {
    expect(barsOf([event(-50, 20), event(500, 600), event(990, 5000), event(2000, 3000)], scale)).toMatchObject([
      { x: 0, widthPx: 20 },
      { x: 500, widthPx: 100 },
      { x: 990, widthPx: 10 },
    ]);
  });

  test("merge when they touch", () => {
    expect(barsOf([event(100, 300), event(150, 200), event(300, 400)], scale)).toMatchObject([
      { x: 100, widthPx: 300 },
    ]);
  });
});
