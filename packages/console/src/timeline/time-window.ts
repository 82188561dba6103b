/** A time range. */
export interface TimeWindow {
  readonly fromMs: number;
  readonly toMs: number;
}

/** The minimum window length. Events are not recorded more precisely. */
const SHORTEST_MS = 2;

/** Shifts a window, keeping its length and staying within the bounds. */
export function moved(window: TimeWindow, byMs: number, bounds: TimeWindow): TimeWindow {
  const length = Math.min(lengthOf(window), lengthOf(bounds));
  const fromMs = Math.min(Math.max(window.fromMs + byMs, bounds.fromMs), bounds.toMs - length);
  return { fromMs, toMs: fromMs + length };
}

/** Scales a window around a fixed time. A factor below 1 zooms in. */
export function zoomed(window: TimeWindow, zoom: { factor: number; aroundMs: number }, bounds: TimeWindow): TimeWindow {
  const length = lengthOf(window);
  const wanted = Math.min(Math.max(length * zoom.factor, SHORTEST_MS), lengthOf(bounds));
  const share = (zoom.aroundMs - window.fromMs) / length;
  const fromMs = zoom.aroundMs - share * wanted;
  return moved({ fromMs, toMs: fromMs + wanted }, 0, bounds);
}

export function lengthOf({ fromMs, toMs }: TimeWindow): number {
  return toMs - fromMs;
}

/** Adds a margin to a range, so that no mark sits on the edge. */
export function withMargin({ fromMs, toMs }: TimeWindow, share: number): TimeWindow {
  const margin = Math.max((toMs - fromMs) * share, SHORTEST_MS / 2);
  return { fromMs: fromMs - margin, toMs: toMs + margin };
}

/** Maps between times and pixel positions. */
export class TimeScale {
  readonly window: TimeWindow;
  readonly widthPx: number;

  constructor(window: TimeWindow, widthPx: number) {
    this.window = window;
    this.widthPx = widthPx;
  }

  get msPerPx(): number {
    return lengthOf(this.window) / this.widthPx;
  }

  x(ms: number): number {
    return (ms - this.window.fromMs) / this.msPerPx;
  }

  ms(x: number): number {
    return this.window.fromMs + x * this.msPerPx;
  }
}

/** Returns the index of the first item at or after a time, by binary search. The items must be sorted. */
export function firstFrom<Item>(items: readonly Item[], ms: number, timeOf: (item: Item) => number): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (timeOf(items[middle]!) < ms) low = middle + 1;
    else high = middle;
  }
  return low;
}
