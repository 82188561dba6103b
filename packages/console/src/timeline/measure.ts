import type { TimelineSeries } from "./timeline.ts";

/** A timestamped measurement. */
export type Sample = readonly [atMs: number, value: number];

export interface Steps {
  readonly fromMs: number;
  readonly toMs: number;
  readonly stepMs: number;
}

const STEPS = 400;
const STEP_MS_MIN = 50;

/** Divides a range into no more steps than a chart can show. */
export function stepsOf(fromMs: number, toMs: number): Steps {
  return { fromMs, toMs, stepMs: Math.max(STEP_MS_MIN, (toMs - fromMs) / STEPS) };
}

/** Sums the samples of each step into a per-second rate. Steps without samples are 0. */
export function ratesOf(samples: readonly Sample[], steps: Steps): TimelineSeries["points"] {
  const sums = new Float64Array(countOf(steps));
  for (const [atMs, value] of samples) {
    const index = indexOf(atMs, steps);
    if (index in sums) sums[index]! += value;
  }
  return Array.from(sums, (sum, index) => [middleOf(index, steps), (sum * 1000) / steps.stepMs] as const);
}

/** The highest sample of each step that has any. */
export function highestOf(samples: readonly Sample[], steps: Steps): TimelineSeries["points"] {
  const highest = new Map<number, number>();
  for (const [atMs, value] of samples) {
    const index = indexOf(atMs, steps);
    if (index >= 0 && index < countOf(steps)) highest.set(index, Math.max(value, highest.get(index) ?? value));
  }
  return [...highest].sort(([one], [other]) => one - other).map(([index, value]) => [middleOf(index, steps), value]);
}

function countOf({ fromMs, toMs, stepMs }: Steps): number {
  return Math.max(1, Math.ceil((toMs - fromMs) / stepMs));
}

function indexOf(atMs: number, { fromMs, stepMs }: Steps): number {
  return Math.floor((atMs - fromMs) / stepMs);
}

function middleOf(index: number, { fromMs, stepMs }: Steps): number {
  return fromMs + (index + 0.5) * stepMs;
}
