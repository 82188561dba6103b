import { beforeEach, expect, test, vi } from "vitest";
import { chartsOf } from "./charts.ts";
import { Clock } from "./clock.ts";
import { GUTTER_PX, layOut } from "./layout.ts";
import type { Palette } from "./palette.ts";
import { paint, spotAt } from "./plot.ts";
import { lanesOf } from "./rows.ts";
import type { Timeline, TimelineEvent } from "./timeline.ts";

const KINDS = ["election", "leader", "isr", "stall"] as const;

/** A fake canvas that records the painted text. */
function canvas() {
  const texts: string[] = [];
  let calls = 0;
  const context = new Proxy({} as CanvasRenderingContext2D, {
    get: (_, name) => {
      calls++;
      if (name === "fillText") return (text: string) => texts.push(text);
      return name === "measureText" ? (text: string) => ({ width: 6 * text.length }) : () => {};
    },
    set: () => true,
  });
  return { context, texts, calls: () => calls };
}

function draw(events: readonly TimelineEvent[], pointer: { x: number; y: number } | null = null) {
  const points = [
    [0, 5],
    [1000, 7],
  ] as const;
  const latency = { name: "Produce latency", unit: "ms", node: 2 } as const;
  const series = [
    { name: "Records in", unit: "records/s", node: 2, points },
    { ...latency, curve: "p50", points: [[1000, 1.5]] },
    { ...latency, curve: "p99", points: [[1000, 20]] },
  ] as const;
  const timeline: Timeline = { title: "", fromMs: 0, toMs: 1000, isWallClock: false, nodes: [1, 2], events, series };
  const widthPx = GUTTER_PX + 1008;
  const layout = layOut({ lanes: lanesOf(timeline, events), charts: chartsOf(timeline), widthPx });
  const palette = { of: () => "black" } as unknown as Palette;
  const { context, texts, calls } = canvas();
  const scene = { clock: new Clock(timeline), window: timeline, palette, font: "x", selected: null, pointer };
  return { spots: paint(context, { layout, ...scene }), texts, calls: calls(), layout };
}

beforeEach(() => void vi.stubGlobal("Path2D", class {}));

test("positions events by time, node and kind", () => {
  const stall: TimelineEvent = { atMs: 400, endMs: 600, node: 2, kind: "stall", text: "" };
  const election: TimelineEvent = { atMs: 400, node: 1, kind: "election", text: "" };
  const { spots, texts, layout } = draw([election, stall]);
  expect(texts).toEqual(expect.arrayContaining(["node 1", "node 2", "Records in, records/s"]));
  const [first, second] = layout.lanes.map(({ rows }) => rows[0]!.y);
  expect(spotAt(spots, { x: GUTTER_PX + 400, y: first! })?.events).toEqual([election]);
  expect(spotAt(spots, { x: GUTTER_PX + 400, y: second! })).toMatchObject({ events: [stall], isMark: true });
  expect(spotAt(spots, { x: GUTTER_PX + 590, y: second! })).toMatchObject({ events: [stall], isMark: false });
  expect(spotAt(spots, { x: GUTTER_PX + 700, y: second! })).toBeUndefined();
  expect(spotAt(spots, { x: GUTTER_PX + 385, y: first! })).toBeUndefined();
  expect(spotAt(spots, { x: GUTTER_PX + 385, y: first! }, 12)?.events).toEqual([election]);
});

test("shows the time and values at the pointer", () => {
  expect(draw([], { x: GUTTER_PX + 900, y: 50 }).texts).toEqual(expect.arrayContaining(["0.900 s", "7"]));
  expect(draw([], { x: 10, y: 50 }).texts).not.toContain("7");
});

test("labels each curve of a chart", () => {
  const { texts } = draw([], { x: GUTTER_PX + 1000, y: 50 });
  const from = texts.indexOf("Produce latency");
  expect(texts.slice(from, from + 5)).toEqual(["Produce latency", "node 2 p50", "1.5 ms", "node 2 p99", "20 ms"]);
});

test("painting cost barely grows with a hundred times as many events", () => {
  const many = (count: number) =>
    Array.from({ length: count }, (_, index): TimelineEvent => {
      return { atMs: (1000 * index) / count, node: 1 + (index % 2), kind: KINDS[index % 4]!, text: "" };
    });
  const [some, more] = [draw(many(1000)), draw(many(100_000))];
  expect(more.calls).toBeLessThan(1.5 * some.calls);
  expect(new Set(more.spots.flatMap(({ events }) => events)).size).toBe(100_000);
});
