import type { TimeWindow } from "../../timeline/time-window.ts";
import type { Timeline } from "../../timeline/timeline.ts";
import type { Query } from "../address.ts";

const MINUTE_MS = 60_000;

/** The live ranges. The first is the API's default. */
export const SPANS = [
  { last: undefined, minutes: 15, name: "15 minutes" },
  { last: "60", minutes: 60, name: "1 hour" },
  { last: "360", minutes: 360, name: "6 hours" },
  { last: "1440", minutes: 1440, name: "1 day" },
] as const;

export type Range =
  /** Moves with the clock. */
  | { readonly kind: "last"; readonly minutes: number }
  /** Stays fixed, for inspecting or sharing a moment. */
  | { readonly kind: "fixed"; readonly window: TimeWindow };

export function rangeIn(query: Query): Range {
  const window = windowOf(query.from, query.to);
  if (window !== undefined) return { kind: "fixed", window };
  const span = SPANS.find(({ last }) => last === query.last) ?? SPANS[0];
  return { kind: "last", minutes: span.minutes };
}

/** Returns the visible part of the range, or undefined for all of it. */
export function shownIn(query: Query): TimeWindow | undefined {
  const [fromMs, toMs] = (query.shows ?? "").split("-");
  return windowOf(fromMs, toMs);
}

/** Returns the address query after the viewer pans or zooms. A live range stays live while its end is visible. */
export function queryFor(query: Query, timeline: Timeline, shown: TimeWindow): Query {
  const isWhole = shown.fromMs <= timeline.fromMs && shown.toMs >= timeline.toMs;
  const isFixed = rangeIn(query).kind === "fixed";
  if (!isFixed && shown.toMs >= timeline.toMs) return query;
  const from = String(Math.floor(timeline.fromMs));
  const to = String(Math.ceil(timeline.toMs));
  return { from, to, ...(isWhole ? {} : { shows: `${Math.floor(shown.fromMs)}-${Math.ceil(shown.toMs)}` }) };
}

/** Returns the API query for a range. */
export function apiQueryFor(range: Range, nowMs: number): Readonly<Record<string, number>> {
  if (range.kind === "fixed") return { from: range.window.fromMs, to: range.window.toMs };
  return range.minutes === SPANS[0].minutes ? {} : { from: nowMs - range.minutes * MINUTE_MS, to: nowMs };
}

function windowOf(from: string | undefined, to: string | undefined): TimeWindow | undefined {
  if (!/^\d{1,15}$/.test(from ?? "") || !/^\d{1,15}$/.test(to ?? "")) return undefined;
  return Number(from) < Number(to) ? { fromMs: Number(from), toMs: Number(to) } : undefined;
}
