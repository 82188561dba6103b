import { expect, test } from "vitest";
import { chartsOf, formatValue, pathOf, roundUp, valueAt } from "./charts.ts";
import { TimeScale } from "./time-window.ts";
import type { TimelineSeries } from "./timeline.ts";

const series = (node: number | null, points: TimelineSeries["points"]): TimelineSeries => ({
  name: "Produced",
  unit: "records/s",
  node,
  points,
});
const scale = new TimeScale({ fromMs: 0, toMs: 100 }, 100);

test("series of the same name are lines of one chart", () => {
  const charts = chartsOf({
    series: [series(1, []), { ...series(null, []), name: "Latency", unit: "ms" }, series(2, [])],
  });
  expect(charts.map(({ name, lines }) => [name, lines.map(({ node }) => node)])).toEqual([
    ["Produced", [1, 2]],
    ["Latency", [null]],
  ]);
});

test("a line has a gap where samples are missing", () => {
  const [chart] = chartsOf({
    series: [
      series(1, [
        [0, 1],
        [10, 2],
        [20, 3],
        [70, 4],
        [80, 5],
      ]),
    ],
  });
  const line = chart!.lines[0]!;
  expect(pathOf(line, scale, (value) => value)).toBe("M-1.0 1.0h2L10.0 2.0L20.0 3.0M69.0 4.0h2L80.0 5.0");
  expect([4, 16, 500].map((ms) => valueAt(line, ms))).toEqual([1, 3, undefined]);
});

test("points that share a column of pixels show their extremes", () => {
  const points = Array.from({ length: 100_000 }, (_, index) => [index / 1000, index % 7] as const);
  const [chart] = chartsOf({ series: [series(1, points)] });
  const path = pathOf(chart!.lines[0]!, scale, (value) => value);
  expect(path.startsWith("M-1.0 6.0h2V0.0L1.0 6.0V0.0")).toBe(true);
  expect(path.length).toBeLessThan(2000);
});

test("formats values and axis maximums compactly", () => {
  expect([0, 0.123, 9.5, 999, 1000, 12_345, 2_000_000].map((value) => formatValue(value, "records/s"))).toEqual([
    "0",
    "0.12",
    "9.5",
    "999",
    "1k",
    "12k",
    "2M",
  ]);
  expect(formatValue(1_500_000, "bytes/s")).toBe("1.5 MB");
  expect(formatValue(1500, "ms")).toBe("1,500 ms");
  expect([0, 0.7, 11, 99].map(roundUp)).toEqual([1, 0.8, 15, 100]);
});
