import { firstFrom, type TimeScale } from "./time-window.ts";
import type { TimelineEvent } from "./timeline.ts";

/** One mark on the screen: an event, or a group of events that would overlap. */
export interface Mark {
  /** The center of its shape. */
  readonly x: number;
  readonly events: readonly TimelineEvent[];
}

/** A bar for events that have a duration. */
export interface Bar {
  readonly x: number;
  readonly widthPx: number;
  readonly events: readonly TimelineEvent[];
}

export const MARK_PX = 15;
const DIGIT_PX = 6.5;
const BAR_PX_MIN = 2;

const atMs = (event: TimelineEvent) => event.atMs;

/** Returns how far a mark and its count extend to the right of its center. */
export function reachOf(count: number): number {
  return MARK_PX / 2 + (count > 1 ? 2 + DIGIT_PX * String(count).length : 0);
}

/**
 * Computes the marks of a row. Uses binary search, so that the work depends on the number of marks and not on the
 * number of events.
 *
 * Grouping starts at an anchor that is stable while the window moves by less than its length, so groups do not change
 * during a drag.
 */
export function marksOf(events: readonly TimelineEvent[], scale: TimeScale): Mark[] {
  const marks: Mark[] = [];
  const length = scale.window.toMs - scale.window.fromMs;
  const anchorMs = (Math.floor(scale.window.fromMs / length) - 1) * length;
  let index = firstFrom(events, anchorMs, atMs);
  while (index < events.length && events[index]!.atMs <= scale.window.toMs) {
    const end = endOfGroup(events, index, scale);
    const x = scale.x(events[index]!.atMs);
    if (x + reachOf(end - index) >= 0) marks.push({ x, events: events.slice(index, end) });
    index = end;
  }
  return marks;
}

/** The count label also takes space, which can cover further events. */
function endOfGroup(events: readonly TimelineEvent[], start: number, scale: TimeScale): number {
  const fromMs = events[start]!.atMs;
  let end = start + 1;
  for (;;) {
    const freeMs = fromMs + (reachOf(end - start) + MARK_PX / 2) * scale.msPerPx;
    const next = Math.max(end, firstFrom(events, freeMs, atMs));
    if (next === end) return end;
    end = next;
  }
}

/** Computes the bars of a row's lasting events, merging those that touch. */
export function barsOf(lasting: readonly TimelineEvent[], scale: TimeScale): Bar[] {
  const bars: { from: number; to: number; events: TimelineEvent[] }[] = [];
  for (const event of lasting) {
    const { fromMs, toMs } = scale.window;
    if (event.atMs > toMs) break;
    if (event.endMs! < fromMs) continue;
    const from = scale.x(Math.max(event.atMs, fromMs));
    const to = Math.max(scale.x(Math.min(event.endMs!, toMs)), from + BAR_PX_MIN);
    const last = bars.at(-1);
    if (last === undefined || from > last.to + 1) bars.push({ from, to, events: [event] });
    else {
      last.to = Math.max(last.to, to);
      last.events.push(event);
    }
  }
  return bars.map(({ from, to, events }) => ({ x: from, widthPx: to - from, events }));
}
