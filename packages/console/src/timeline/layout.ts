import type { Chart, ChartLine } from "./charts.ts";
import { type Lane, nameOfLane, type Row } from "./rows.ts";

/** The positions of lanes and charts, which do not depend on the visible time range. */
export interface Layout {
  readonly widthPx: number;
  readonly heightPx: number;
  readonly lanes: readonly LaneBox[];
  readonly charts: readonly ChartBox[];
}

export interface LaneBox {
  readonly name: string;
  readonly y: number;
  readonly heightPx: number;
  /** `y` is the center of each row. */
  readonly rows: readonly { readonly row: Row; readonly y: number }[];
}

export interface ChartBox {
  readonly chart: Chart;
  readonly title: string;
  readonly titleY: number;
  readonly captions: readonly Caption[];
  /** The top of the plot area. */
  readonly y: number;
}

/** A legend entry: a line sample, the node's name, and space for a value. */
export interface Caption {
  readonly line: ChartLine;
  readonly label: string;
  readonly x: number;
  readonly y: number;
}

export const GUTTER_PX = 72;
export const AXIS_PX = 22;
export const CHART_PX = 46;
export const SAMPLE_PX = 18;
const ROW_PX = 18;
const LANE_GAP_PX = 3;
const LINE_PX = 16;
const CHART_GAP_PX = 14;
/** The approximate average character width. */
const LETTER_PX = 6.3;
const VALUE_PX = 58;

export function layOut(of: { lanes: readonly Lane[]; charts: readonly Chart[]; widthPx: number }): Layout {
  const { widthPx } = of;
  let y = AXIS_PX;
  const lanes = of.lanes.map((lane) => {
    const box = laneBox(lane, y);
    y += box.heightPx + LANE_GAP_PX;
    return box;
  });
  const charts = of.charts.map((chart) => {
    const box = chartBox(chart, y + 4, widthPx);
    y = box.y + CHART_PX + CHART_GAP_PX;
    return box;
  });
  return { widthPx, heightPx: y + AXIS_PX, lanes, charts };
}

function laneBox({ name, rows }: Lane, y: number): LaneBox {
  // A name that is wider than the gutter gets a row of its own.
  const nameRows = name.length * LETTER_PX > GUTTER_PX - 8 ? 1 : 0;
  const middles = rows.map((row, index) => ({ row, y: y + 2 + (nameRows + index + 0.5) * ROW_PX }));
  return { name, y, heightPx: Math.max(1, nameRows + rows.length) * ROW_PX + 4, rows: middles };
}

function chartBox(chart: Chart, top: number, widthPx: number): ChartBox {
  const { name, unit, lines } = chart;
  const title = unit === "ms" ? name : `${name}, ${unit}`;
  const titleY = top + 12;
  const [only] = lines;
  let x = title.length * LETTER_PX + 16;
  // A single line needs no legend.
  if (lines.length === 1 && only!.node === null && only!.curve === undefined) {
    return { chart, title, titleY, captions: [{ line: only!, label: "", x, y: titleY }], y: top + LINE_PX + 8 };
  }
  let y = titleY;
  const captions = lines.map((line) => {
    const label = nameOfLine(line);
    const width = SAMPLE_PX + 8 + label.length * LETTER_PX + VALUE_PX;
    if (x + width > widthPx && x > 0) {
      x = 0;
      y += LINE_PX;
    }
    const caption = { line, label, x, y };
    x += width;
    return caption;
  });
  return { chart, title, titleY, captions, y: y - 12 + LINE_PX + 8 };
}

function nameOfLine({ node, curve }: ChartLine): string {
  if (curve === undefined) return nameOfLane(node);
  return node === null ? curve : `${nameOfLane(node)} ${curve}`;
}
