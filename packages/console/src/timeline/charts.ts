import { firstFrom, type TimeScale } from "./time-window.ts";
import type { Timeline, TimelineSeries } from "./timeline.ts";

/** The series of one metric from several nodes. */
export interface Chart {
  readonly name: string;
  readonly unit: TimelineSeries["unit"];
  readonly lines: readonly ChartLine[];
}

export interface ChartLine {
  readonly node: number | null;
  readonly curve?: string | undefined;
  readonly points: TimelineSeries["points"];
  /** Points further apart than this are not connected, because samples are missing. */
  readonly gapMs: number;
}

type Point = TimelineSeries["points"][number];

const GAP_FACTOR = 3.5;
const pointMs = ([atMs]: Point) => atMs;

export function chartsOf({ series }: Pick<Timeline, "series">): Chart[] {
  const charts = new Map<string, { name: string; unit: TimelineSeries["unit"]; lines: ChartLine[] }>();
  for (const { name, unit, node, curve, points } of series) {
    const key = `${unit} ${name}`;
    const chart = charts.get(key) ?? { name, unit, lines: [] };
    charts.set(key, chart);
    chart.lines.push({ node, curve, points, gapMs: gapOf(points) });
  }
  return [...charts.values()];
}

/** Returns the largest visible value, or 0 if there is none. */
export function highestOf(chart: Chart, scale: TimeScale): number {
  let highest = 0;
  for (const line of chart.lines) {
    const [from, to] = seen(line, scale);
    for (let index = from; index < to; index++) highest = Math.max(highest, line.points[index]![1]);
  }
  return highest;
}

/** Builds the SVG path of a line. Points that share a pixel column are reduced to their minimum and maximum. */
export function pathOf(line: ChartLine, scale: TimeScale, y: (value: number) => number): string {
  const [from, to] = seen(line, scale);
  const parts: string[] = [];
  let lastMs = Number.NEGATIVE_INFINITY;
  let index = from;
  while (index < to) {
    const [atMs] = line.points[index]!;
    const column = Math.floor(scale.x(atMs));
    let low = Number.POSITIVE_INFINITY;
    let high = Number.NEGATIVE_INFINITY;
    let end = index;
    let columnMs = atMs;
    for (; end < to && Math.floor(scale.x(line.points[end]![0])) === column; end++) {
      const [ms, value] = line.points[end]!;
      columnMs = ms;
      low = Math.min(low, value);
      high = Math.max(high, value);
    }
    const x = end - index === 1 ? scale.x(atMs) : column;
    const isFirst = atMs - lastMs > line.gapMs;
    // Start with a short dash, so that an isolated point is visible.
    parts.push(isFirst ? `M${(x - 1).toFixed(1)} ${y(high).toFixed(1)}h2` : `L${x.toFixed(1)} ${y(high).toFixed(1)}`);
    if (low < high) parts.push(`V${y(low).toFixed(1)}`);
    lastMs = columnMs;
    index = end;
  }
  return parts.join("");
}

/** Returns the sample nearest to a time, or undefined if it falls in a gap. */
export function valueAt(line: ChartLine, ms: number): number | undefined {
  const after = firstFrom(line.points, ms, pointMs);
  const near = [line.points[after - 1], line.points[after]].filter((point) => point !== undefined);
  near.sort((a, b) => Math.abs(a[0] - ms) - Math.abs(b[0] - ms));
  const nearest = near[0];
  return nearest !== undefined && Math.abs(nearest[0] - ms) <= line.gapMs ? nearest[1] : undefined;
}

/** Formats like `12.3k`, `1.2 MB` or `250`, without the "/s" of a rate. */
export function formatValue(value: number, unit: TimelineSeries["unit"]): string {
  const steps = ["", "k", "M", "G", "T"];
  let step = 0;
  while (value >= 999.5 && step < steps.length - 1 && unit !== "ms") {
    value /= 1000;
    step++;
  }
  const digits = value !== 0 && value < 10 ? (value < 1 ? 2 : 1) : 0;
  const number = Number(value.toFixed(digits)).toLocaleString("en");
  if (unit === "bytes/s") return `${number} ${steps[step]}B`;
  return unit === "ms" ? `${number} ms` : `${number}${steps[step]}`;
}

/** Rounds up to a round axis maximum. */
export function roundUp(value: number): number {
  if (value <= 0) return 1;
  const power = 10 ** Math.floor(Math.log10(value));
  return [1, 1.5, 2, 3, 4, 5, 6, 8, 10].map((factor) => factor * power).find((round) => round >= value) ?? 10 * power;
}

/** Returns the index range of the visible points, plus one on each side so that lines reach the edges. */
function seen({ points }: ChartLine, { window }: TimeScale): [from: number, to: number] {
  const from = firstFrom(points, window.fromMs, pointMs);
  return [Math.max(0, from - 1), Math.min(points.length, firstFrom(points, window.toMs, pointMs) + 1)];
}

function gapOf(points: TimelineSeries["points"]): number {
  if (points.length < 2) return 1000;
  const steps = points.slice(1).map(([atMs], index) => atMs - points[index]![0]);
  steps.sort((a, b) => a - b);
  return Math.max(1, steps[steps.length >> 1]! * GAP_FACTOR);
}
