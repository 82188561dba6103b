import { BASELINE, CHRONIK, KAFKA } from "./contenders.ts";
import type { Turn } from "./results.ts";

const LEFT = 60;
const RIGHT = 20;
const WIDTH = 780;
const HEIGHT = 180;
/** Space above the chart for its title and legend, and below it for the time axis. */
const TOP = 50;
const BOTTOM = 30;
const TIME_TICKS_MAX = 8;
/** Each has enough contrast on both white and black. */
const STROKES: Readonly<Record<string, string>> = { [CHRONIK]: "#3b82f6", [KAFKA]: "#d97706", [BASELINE]: "#10a37f" };
/** The text color follows the page's color scheme. */
const STYLE =
  "text{font:12px system-ui,sans-serif;fill:#1f2937}.case{font-weight:600}" +
  "@media(prefers-color-scheme:dark){text{fill:#e5e7eb}}";

/** Draws the p99 of each second on a logarithmic scale, as SVG. The turns must be of one case that measures latency. */
export function plotLatency(turns: readonly Turn[]): string {
  const series = turns.map(({ latency }) => latency!.p99BySecond);
  const lowest = Math.floor(Math.log10(Math.min(...series.flat())));
  const highest = Math.floor(Math.log10(Math.max(...series.flat()))) + 1;
  const seconds = Math.max(...series.map(({ length }) => length));
  const x = (second: number) => Math.round(LEFT + (second / seconds) * WIDTH);
  const y = (ms: number) => Math.round(TOP + ((highest - Math.log10(ms)) / (highest - lowest)) * HEIGHT);
  const parts = [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${LEFT + WIDTH + RIGHT} ${TOP + HEIGHT + BOTTOM}" role="img">`,
    `<title>Produce latency over time</title><style>${STYLE}</style>`,
    `<text class="case" x="0" y="${TOP - 34}">${turns[0]!.case}: p99 of each second</text>`,
  ];
  for (let power = lowest; power <= highest; power++) {
    const ms = 10 ** power;
    parts.push(
      `<path d="M${LEFT} ${y(ms)}h${WIDTH}" stroke="#888" stroke-opacity=".4"/>`,
      `<text x="${LEFT - 6}" y="${y(ms) + 4}" text-anchor="end">${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`}</text>`,
    );
  }
  for (let second = 0; second <= seconds; second += Math.ceil(seconds / TIME_TICKS_MAX)) {
    parts.push(`<text x="${x(second)}" y="${TOP + HEIGHT + 16}" text-anchor="middle">${second} s</text>`);
  }
  for (const [index, { contender }] of turns.entries()) {
    const stroke = `fill="none" stroke="${STROKES[contender]}" stroke-width="1.5"`;
    const points = series[index]!.map((ms, second) => `${x(second + 0.5)},${y(ms)}`).join(" ");
    const left = LEFT + index * 180;
    parts.push(
      `<path d="M${left} ${TOP - 18}h20" ${stroke}/>`,
      `<text x="${left + 26}" y="${TOP - 14}">${contender}</text>`,
      `<polyline points="${points}" ${stroke}/>`,
    );
  }
  return `${parts.join("\n")}\n</svg>\n`;
}
