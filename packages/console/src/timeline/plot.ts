/**
 * Paints one frame of the timeline on a canvas: axis, lanes with their marks and bars, charts, and the pointer's
 * crosshair. Painting is stateless and returns the hit areas of the events.
 */
import { formatValue, highestOf, pathOf, roundUp, valueAt } from "./charts.ts";
import type { Clock } from "./clock.ts";
import { KIND_STYLES } from "./kinds.ts";
import { AXIS_PX, CHART_PX, type ChartBox, GUTTER_PX, type LaneBox, type Layout, SAMPLE_PX } from "./layout.ts";
import { barsOf, MARK_PX, marksOf, reachOf } from "./marks.ts";
import { type Palette, SERIES_COLORS } from "./palette.ts";
import { TimeScale, type TimeWindow } from "./time-window.ts";
import type { TimelineEvent, TimelineKind } from "./timeline.ts";

export interface Scene {
  readonly layout: Layout;
  readonly clock: Clock;
  readonly window: TimeWindow;
  readonly palette: Palette;
  readonly font: string;
  readonly selected: TimelineEvent | null;
  /** The pointer position, or null if it is outside the plot. */
  readonly pointer: { readonly x: number; readonly y: number } | null;
}

/** The hit area of a mark or bar, with its events. */
export interface Spot {
  readonly x: number;
  readonly y: number;
  readonly left: number;
  readonly right: number;
  readonly events: readonly TimelineEvent[];
  /** Only marks are reachable by keyboard. Each bar also has a mark. */
  readonly isMark: boolean;
}

const HALF_ROW_PX = 9;
const TICK_PX = 86;
const END_PX = 8;
/** Dash patterns, so that lines differ in more than color. */
const DASHES = [[], [6, 4], [1.5, 3.5], [9, 3, 2, 3], [3, 3], [12, 4]];
/** Lasting events that affect the whole node, and therefore shade its lane. */
const SHADING: readonly TimelineKind[] = ["process", "fencing", "fault"];

const shapes = new Map<TimelineKind, Path2D>();

export function scaleOf(window: TimeWindow, widthPx: number): TimeScale {
  return new TimeScale(window, Math.max(40, widthPx - GUTTER_PX - END_PX));
}

/**
 * Returns the mark at a position, or else the bar.
 *
 * @param slackPx Extra tolerance for touch input.
 */
export function spotAt(spots: readonly Spot[], at: { x: number; y: number }, slackPx = 0): Spot | undefined {
  const isThere = ({ left, right, y }: Spot) =>
    at.x >= left - slackPx && at.x <= right + slackPx && Math.abs(at.y - y) <= HALF_ROW_PX + slackPx;
  const found = spots.filter(isThere);
  const distance = ({ x, y, isMark }: Spot) => (isMark ? 0 : 1000) + Math.abs(x - at.x) + Math.abs(y - at.y);
  return found.sort((one, other) => distance(one) - distance(other))[0];
}

/** Paints one frame and returns the hit areas. */
export function paint(context: CanvasRenderingContext2D, scene: Scene): readonly Spot[] {
  return new Painter(context, scene).paint();
}

class Painter {
  readonly #context: CanvasRenderingContext2D;
  readonly #scene: Scene;
  readonly #scale: TimeScale;
  readonly #spots: Spot[] = [];

  constructor(context: CanvasRenderingContext2D, scene: Scene) {
    this.#context = context;
    this.#scene = scene;
    this.#scale = scaleOf(scene.window, scene.layout.widthPx);
  }

  paint(): readonly Spot[] {
    const { layout } = this.#scene;
    const { widthPx, heightPx, lanes, charts } = layout;
    this.#context.clearRect(0, 0, widthPx, heightPx);
    for (const lane of lanes) this.#back(lane);
    this.#axis();
    for (const chart of charts) this.#edges(chart);
    this.#context.save();
    this.#context.beginPath();
    this.#context.rect(GUTTER_PX, 0, widthPx - GUTTER_PX, heightPx);
    this.#context.clip();
    for (const lane of lanes) this.#lane(lane);
    for (const chart of charts) this.#curves(chart);
    this.#context.restore();
    for (const chart of charts) this.#captions(chart);
    this.#pointer();
    return this.#spots;
  }

  #back({ name, y, heightPx }: LaneBox): void {
    const { palette, layout } = this.#scene;
    this.#box({ x: 0, y, width: layout.widthPx, height: heightPx, radius: 4 }, palette.of("lane"));
    this.#text(name, 8, y + 15);
  }

  #axis(): void {
    const { clock, window, layout, palette } = this.#scene;
    const { heightPx } = layout;
    this.#text(clock.zoneAt(window.fromMs), 0, AXIS_PX - 9, { size: 11, color: "quiet" });
    for (const { ms, label } of clock.ticks(window, this.#scale.widthPx / TICK_PX)) {
      const x = GUTTER_PX + this.#scale.x(ms);
      this.#line([x, AXIS_PX - 4, x, heightPx - AXIS_PX + 4], palette.of("line"));
      for (const y of [AXIS_PX - 9, heightPx - 6]) {
        this.#text(label, x, y, { size: 11, color: "quiet", align: "center" });
      }
    }
  }

  #lane({ y: top, heightPx, rows }: LaneBox): void {
    const { palette } = this.#scene;
    for (const { row } of rows) {
      if (!SHADING.includes(row.kind)) continue;
      for (const { x, widthPx } of barsOf(row.lasting, this.#scale)) {
        const area = { x: x + GUTTER_PX, y: top, width: widthPx, height: heightPx, radius: 0 };
        this.#box(area, palette.of(row.kind), 0.09);
      }
    }
    for (const { row, y } of rows) {
      const color = palette.of(row.kind);
      for (const { x, widthPx, events } of barsOf(row.lasting, this.#scale)) {
        const left = x + GUTTER_PX;
        this.#box({ x: left, y: y - 4, width: widthPx, height: 8, radius: 2 }, color, 0.35);
        this.#spots.push({ x: left, y, left, right: left + widthPx, events, isMark: false });
      }
      for (const { x, events } of marksOf(row.events, this.#scale)) this.#mark(row.kind, x + GUTTER_PX, y, events);
    }
  }

  #mark(kind: TimelineKind, x: number, y: number, events: readonly TimelineEvent[]): void {
    const { palette, selected, pointer } = this.#scene;
    const spot = { x, y, left: x - 9, right: x + reachOf(events.length) + 2, events, isMark: true };
    this.#spots.push(spot);
    const area = { x: spot.left, y: y - HALF_ROW_PX, width: spot.right - spot.left, height: 18, radius: 5 };
    if (selected !== null && events.includes(selected)) {
      this.#box(area, palette.of("background"));
      this.#context.strokeStyle = palette.of("focus");
      this.#context.lineWidth = 2;
      this.#context.stroke();
    } else if (pointer !== null && spotAt([spot], pointer) !== undefined) this.#box(area, palette.of("line"));
    this.#context.translate(x, y);
    this.#context.fillStyle = palette.of(kind);
    this.#context.fill(shapeOf(kind));
    this.#context.translate(-x, -y);
    if (events.length > 1) {
      this.#text(String(events.length), x + MARK_PX / 2 + 1, y + 4, { size: 11, weight: 600 });
    }
  }

  #edges({ chart, y }: ChartBox): void {
    const { palette, layout } = this.#scene;
    const highest = roundUp(highestOf(chart, this.#scale));
    for (const [at, value] of [
      [y, highest],
      [y + CHART_PX, 0],
    ] as const) {
      this.#line([GUTTER_PX, at, layout.widthPx, at], palette.of("line"));
      const style = { size: 11, color: "quiet", align: "right" } as const;
      this.#text(formatValue(value, chart.unit), GUTTER_PX - 6, at + 4, style);
    }
  }

  #curves({ chart, y: top }: ChartBox): void {
    const highest = roundUp(highestOf(chart, this.#scale));
    const y = (value: number) => top + CHART_PX - (Math.max(0, value) / highest) * CHART_PX;
    this.#context.translate(GUTTER_PX, 0);
    chart.lines.forEach((line, index) => {
      this.#lineStyle(index);
      this.#context.stroke(new Path2D(pathOf(line, this.#scale, y)));
    });
    this.#context.translate(-GUTTER_PX, 0);
    this.#context.setLineDash([]);
  }

  #captions({ chart, title, titleY, captions }: ChartBox): void {
    const titlePx = this.#text(title, 0, titleY);
    const { pointer } = this.#scene;
    const ms = pointer === null ? null : this.#msAt(pointer.x);
    captions.forEach(({ line, label, x, y }, index) => {
      let at = Math.max(x, titlePx + 12);
      if (label !== "") {
        this.#lineStyle(index);
        this.#context.stroke(new Path2D(`M${x} ${y - 4}h${SAMPLE_PX}`));
        this.#context.setLineDash([]);
        at = x + SAMPLE_PX + 6;
        at += this.#text(label, at, y, { size: 11, color: "quiet" }) + 5;
      }
      const measured = ms === null ? undefined : valueAt(line, ms);
      if (measured !== undefined) this.#text(formatValue(measured, chart.unit), at, y, { size: 11, weight: 600 });
    });
  }

  /** Draws the crosshair with its time label. */
  #pointer(): void {
    const { pointer, palette, layout, clock } = this.#scene;
    const ms = pointer === null ? null : this.#msAt(pointer.x);
    if (pointer === null || ms === null) return;
    const { x } = pointer;
    this.#context.setLineDash([3, 3]);
    this.#line([x, AXIS_PX - 4, x, layout.heightPx - AXIS_PX + 4], palette.of("quiet"));
    this.#context.setLineDash([]);
    const label = clock.exact(ms);
    this.#setFont(11);
    const width = this.#context.measureText(label).width + 12;
    const left = Math.min(Math.max(x - width / 2, 0), layout.widthPx - width);
    this.#box({ x: left, y: 1, width, height: 17, radius: 4 }, palette.of("text"));
    this.#text(label, left + width / 2, 13, { size: 11, color: "background", align: "center" });
  }

  #msAt(x: number): number | null {
    const inside = x - GUTTER_PX;
    return inside < 0 || inside > this.#scale.widthPx ? null : this.#scale.ms(inside);
  }

  #lineStyle(index: number): void {
    this.#context.strokeStyle = this.#scene.palette.of(`series-${(index % SERIES_COLORS) + 1}`);
    this.#context.lineWidth = 1.5;
    this.#context.lineJoin = "round";
    this.#context.setLineDash(DASHES[index % DASHES.length]!);
  }

  #line([x1, y1, x2, y2]: readonly [number, number, number, number], color: string): void {
    // Align to pixels to avoid blurring.
    const sharp = (at: number) => Math.round(at) + 0.5;
    this.#context.strokeStyle = color;
    this.#context.lineWidth = 1;
    this.#context.beginPath();
    this.#context.moveTo(sharp(x1), sharp(y1));
    this.#context.lineTo(sharp(x2), sharp(y2));
    this.#context.stroke();
  }

  #box(
    { x, y, width, height, radius }: { x: number; y: number; width: number; height: number; radius: number },
    color: string,
    opacity = 1,
  ): void {
    this.#context.fillStyle = color;
    this.#context.globalAlpha = opacity;
    this.#context.beginPath();
    this.#context.roundRect(x, y, width, height, radius);
    this.#context.fill();
    this.#context.globalAlpha = 1;
  }

  #setFont(size: number, weight = 400): void {
    this.#context.font = `${weight} ${size}px ${this.#scene.font}`;
  }

  /** Returns the width of the text. */
  #text(
    text: string,
    x: number,
    y: number,
    style: { size?: number; weight?: number; color?: "text" | "quiet" | "background"; align?: CanvasTextAlign } = {},
  ): number {
    if (text === "") return 0;
    this.#setFont(style.size ?? 12, style.weight);
    this.#context.textAlign = style.align ?? "left";
    this.#context.fillStyle = this.#scene.palette.of(style.color ?? "text");
    this.#context.fillText(text, x, y);
    return style.align === undefined ? this.#context.measureText(text).width : 0;
  }
}

function shapeOf(kind: TimelineKind): Path2D {
  const known = shapes.get(kind);
  if (known !== undefined) return known;
  const shape = new Path2D(KIND_STYLES[kind].path);
  shapes.set(kind, shape);
  return shape;
}
