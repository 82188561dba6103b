import { CHRONIK, KAFKA } from "./ceilings.ts";
import { escaped, svgDocument } from "./plot.ts";
import type { Turn } from "./summary.ts";

const LEFT = 60;
const WIDTH = 780;
const HEIGHT = 180;
/** Space above a chart for its title and legend, and below it for the time axis. */
const ABOVE = 50;
const BELOW = 30;
const TIME_TICKS_MAX = 8;
/** Each has enough contrast on both white and black. */
const STROKES = { chronik: "#3b82f6", kafka: "#d97706", others: ["#10a37f", "#a855f7", "#e11d48"] } as const;

/** Draws the p99 of each second on a logarithmic scale, with one chart for each case that measured latency. */
export function plotLatency(turns: readonly Turn[]): string {
  const measured = turns.filter(({ latency }) => latency !== undefined);
  const names = [...new Set(measured.map((turn) => turn.case))];
  const step = ABOVE + HEIGHT + BELOW;
  const parts = names.flatMap((name, index) => {
    const own = measured.filter((turn) => turn.case === name);
    return drawChart(name, own, index * step + ABOVE);
  });
  return svgDocument("Produce latency over time", names.length * step, parts);
}

function drawChart(name: string, turns: readonly Turn[], top: number): string[] {
  const series = turns.map(({ latency }) => latency!.p99BySecond);
  const lowest = Math.floor(Math.log10(Math.min(...series.flat())));
  const highest = Math.floor(Math.log10(Math.max(...series.flat()))) + 1;
  const seconds = Math.max(...series.map(({ length }) => length));
  const x = (second: number) => Math.round(LEFT + (second / seconds) * WIDTH);
  const y = (ms: number) => Math.round(top + ((highest - Math.log10(ms)) / (highest - lowest)) * HEIGHT);
  const parts = [`<text class="case" x="0" y="${top - 34}">${escaped(name)}: p99 of each second</text>`];
  for (let power = lowest; power <= highest; power++) {
    const ms = 10 ** power;
    parts.push(
      `<path d="M${LEFT} ${y(ms)}h${WIDTH}" stroke="#888" stroke-opacity=".4"/>`,
      `<text x="${LEFT - 6}" y="${y(ms) + 4}" text-anchor="end">${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`}</text>`,
    );
  }
  for (let second = 0; second <= seconds; second += Math.ceil(seconds / TIME_TICKS_MAX)) {
    parts.push(`<text x="${x(second)}" y="${top + HEIGHT + 16}" text-anchor="middle">${second} s</text>`);
  }
  for (const [index, { contender }] of turns.entries()) {
    const stroke = `fill="none" stroke="${strokeOf(contender, turns)}" stroke-width="1.5"`;
    const points = series[index]!.map((ms, second) => `${x(second + 0.5)},${y(ms)}`).join(" ");
    const left = LEFT + index * 180;
    parts.push(
      `<path d="M${left} ${top - 18}h20" ${stroke}/>`,
      `<text x="${left + 26}" y="${top - 14}">${escaped(contender)}</text>`,
      `<polyline points="${points}" ${stroke}/>`,
    );
  }
  return parts;
}

function strokeOf(name: string, turns: readonly Turn[]): string {
  if (name === CHRONIK) return STROKES.chronik;
  if (name.startsWith(KAFKA)) return STROKES.kafka;
  const others = turns.filter(({ contender }) => contender !== CHRONIK && !contender.startsWith(KAFKA));
  return STROKES.others[others.findIndex(({ contender }) => contender === name) % STROKES.others.length]!;
}
