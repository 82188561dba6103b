/**
 * The interactive timeline: a canvas plot with a toolbar, a tooltip and a text list of the events. `Drawing` holds the
 * view state (visible range, filter, selection) and turns gestures and keys into changes to it. `layout.ts` places the
 * lanes and charts, and `plot.ts` paints them at most once per animation frame.
 */
import { type Chart, chartsOf } from "./charts.ts";
import { Clock } from "./clock.ts";
import { Details } from "./details.ts";
import { html } from "./elements.ts";
import { EventList } from "./event-list.ts";
import { Gestures, type Position } from "./gestures.ts";
import { keyActionOf } from "./keys.ts";
import { GUTTER_PX, type Layout, layOut } from "./layout.ts";
import { Palette } from "./palette.ts";
import { paint, type Spot, scaleOf, spotAt } from "./plot.ts";
import { type Lane, lanesOf, matches } from "./rows.ts";
import { addStyle } from "./style.ts";
import { firstFrom, moved, type TimeScale, type TimeWindow, withMargin, zoomed } from "./time-window.ts";
import type { Timeline, TimelineEvent } from "./timeline.ts";
import { Toolbar } from "./toolbar.ts";

export interface DrawingOptions {
  /** Show times in UTC. Default: the viewer's time zone. */
  readonly isUtc?: boolean;
  /** The initial visible range. Default: everything. */
  readonly window?: TimeWindow;
  /** Called shortly after the visible range changes. */
  readonly onWindow?: (window: TimeWindow) => void;
}

export interface TimelineDrawing {
  /** The visible range. */
  readonly window: TimeWindow;
  /** Replaces the data. A view at the end of the timeline follows the new end. */
  update(timeline: Timeline): void;
  show(window: TimeWindow): void;
  /** Removes the drawing from the page. */
  remove(): void;
}

/** Draws an interactive timeline into an element. See `style.ts` for its colors. */
export function drawTimeline(element: Element, timeline: Timeline, options: DrawingOptions = {}): TimelineDrawing {
  return new Drawing(element, timeline, options);
}

const MARGIN = 0.01;
const LIST_DELAY_MS = 120;
const ZOOM_IN = 0.5;
/** The margin around a group of events after zooming to it, as a share of its duration. */
const GROUP_MARGIN = 0.25;
const HELP =
  "Drag to pan, Ctrl + wheel or pinch to zoom. Keys: ← → previous or next event, Shift + ← → " +
  "pan, + − zoom, 0 show all.";

class Drawing implements TimelineDrawing {
  readonly #options: DrawingOptions;
  readonly #root = html("section", { class: "chronik-timeline" });
  readonly #plot = html("div", {
    class: "chronik-timeline-plot",
    role: "application",
    tabindex: 0,
    "aria-label": "Timeline; the list below has the same events as text",
  });
  readonly #canvas = html("canvas", { "aria-hidden": "true" });
  readonly #palette = new Palette(() => this.#redraw());
  readonly #details = new Details();
  readonly #list = new EventList((event) => this.#choose(event));
  readonly #toolbar: Toolbar;
  readonly #missing = html("p", { class: "chronik-timeline-quiet" });
  readonly #resizes = new ResizeObserver(() => this.#layOut());
  #timeline: Timeline;
  #clock: Clock;
  #charts: readonly Chart[] = [];
  #events: readonly TimelineEvent[] = [];
  #lanes: readonly Lane[] = [];
  #window: TimeWindow;
  #selected: TimelineEvent | null = null;
  #layout: Layout | null = null;
  #spots: readonly Spot[] = [];
  #pointer: Position | null = null;
  #frame = 0;
  #listTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(parent: Element, timeline: Timeline, options: DrawingOptions) {
    this.#options = options;
    this.#toolbar = this.#makeToolbar();
    this.#timeline = timeline;
    this.#clock = new Clock(timeline, options);
    this.#window = moved(options.window ?? this.#bounds, 0, this.#bounds);
    const help = html("p", { class: "chronik-timeline-quiet" }, HELP);
    this.#plot.append(this.#canvas, this.#details.element);
    this.#root.append(
      this.#palette.element,
      this.#toolbar.element,
      this.#plot,
      this.#missing,
      help,
      this.#list.element,
    );
    parent.append(this.#root);
    addStyle(this.#root);
    this.#listen();
    this.#take(timeline);
    this.#resizes.observe(this.#plot);
  }

  get window(): TimeWindow {
    return this.#window;
  }

  update(timeline: Timeline): void {
    const before = this.#bounds;
    const isAtEnd = this.#window.toMs >= before.toMs;
    const isWhole = isAtEnd && this.#window.fromMs <= before.fromMs;
    this.#timeline = timeline;
    if (timeline.isWallClock !== this.#clock.isWallClock) this.#clock = new Clock(timeline, this.#options);
    const { toMs } = this.#bounds;
    this.#window = isWhole ? this.#bounds : moved(this.#window, isAtEnd ? toMs - this.#window.toMs : 0, this.#bounds);
    this.#take(timeline);
  }

  show(window: TimeWindow): void {
    this.#window = moved(window, 0, this.#bounds);
    this.#redraw();
  }

  remove(): void {
    this.#resizes.disconnect();
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#listTimer);
    this.#root.remove();
  }

  get #bounds(): TimeWindow {
    return withMargin(this.#timeline, MARGIN);
  }

  get #scale(): TimeScale {
    return scaleOf(this.#window, this.#plot.clientWidth);
  }

  get #middleX(): number {
    return GUTTER_PX + this.#scale.widthPx / 2;
  }

  #makeToolbar(): Toolbar {
    const actions = {
      filter: () => this.#filter(),
      zoom: (factor: number) => this.#zoom(factor, this.#middleX),
      showAll: () => this.show(this.#bounds),
      setUtc: (isUtc: boolean) => {
        this.#clock = new Clock(this.#timeline, { isUtc });
        this.#redraw();
      },
    };
    return new Toolbar(actions, this.#options);
  }

  #listen(): void {
    new Gestures(this.#plot, {
      move: (byPx) => this.#move(byPx),
      zoom: (factor, aroundX) => this.#zoom(factor, aroundX),
      point: (at) => this.#point(at),
      press: (at, slackPx) => this.#select(spotAt(this.#spots, at, slackPx)),
      pressTwice: (at) => this.#enter(spotAt(this.#spots, at), at.x),
    });
    this.#plot.addEventListener("keydown", (event) => this.#key(event));
  }

  #take(timeline: Timeline): void {
    this.#charts = chartsOf(timeline);
    this.#toolbar.show(timeline);
    this.#missing.textContent = missingOf(timeline);
    const selected = this.#selected;
    // After an update, the selected event is a different object.
    const isSelected = (event: TimelineEvent) => event.atMs === selected?.atMs && event.text === selected.text;
    this.#selected = timeline.events.find(isSelected) ?? null;
    this.#filter();
  }

  #filter(): void {
    const { filter } = this.#toolbar;
    this.#events = this.#timeline.events.filter((event) => matches(event, filter));
    this.#lanes = lanesOf(this.#timeline, this.#events);
    if (this.#selected !== null && !this.#events.includes(this.#selected)) this.#selected = null;
    this.#layOut();
  }

  #layOut(): void {
    this.#layout = layOut({ lanes: this.#lanes, charts: this.#charts, widthPx: this.#plot.clientWidth });
    this.#redraw();
  }

  /** Call when the visible range or the data changes. */
  #redraw(): void {
    this.#repaint();
    clearTimeout(this.#listTimer);
    this.#listTimer = setTimeout(() => this.#publishWindow(), LIST_DELAY_MS);
  }

  /** Coalesces repaints into the next animation frame. */
  #repaint(): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => this.#paint());
  }

  #paint(): void {
    const layout = this.#layout;
    if (layout === null || layout.widthPx === 0) return;
    this.#palette.refresh();
    this.#spots = paint(this.#contextFor(layout), {
      layout,
      clock: this.#clock,
      window: this.#window,
      palette: this.#palette,
      font: getComputedStyle(this.#root).fontFamily,
      selected: this.#selected,
      pointer: this.#pointer,
    });
    const pointed = this.#pointer === null ? undefined : spotAt(this.#spots, this.#pointer);
    this.#plot.classList.toggle("over-mark", pointed !== undefined);
    const selected = this.#selectedSpot;
    if (selected !== undefined) this.#details.show(selected, this.#clock, { pinned: true });
    else if (pointed !== undefined) this.#details.show(pointed, this.#clock);
    else this.#details.hide();
  }

  /** Sizes the canvas for the device pixel ratio. */
  #contextFor({ widthPx, heightPx }: Layout): CanvasRenderingContext2D {
    const ratio = window.devicePixelRatio;
    const width = Math.round(widthPx * ratio);
    const height = Math.round(heightPx * ratio);
    if (this.#canvas.width !== width || this.#canvas.height !== height) {
      Object.assign(this.#canvas, { width, height });
      Object.assign(this.#canvas.style, { width: `${widthPx}px`, height: `${heightPx}px` });
    }
    const context = this.#canvas.getContext("2d")!;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    return context;
  }

  #publishWindow(): void {
    const { fromMs, toMs } = this.#window;
    const isShown = ({ atMs, endMs = atMs }: TimelineEvent) => atMs < toMs && endMs >= fromMs;
    this.#list.show(this.#events.filter(isShown), this.#clock);
    this.#options.onWindow?.(this.#window);
  }

  #move(byPx: number): void {
    this.show(moved(this.#window, byPx * this.#scale.msPerPx, this.#bounds));
  }

  #zoom(factor: number, aroundX: number): void {
    const aroundMs = this.#scale.ms(aroundX - GUTTER_PX);
    this.show(zoomed(this.#window, { factor, aroundMs }, this.#bounds));
  }

  #point(at: Position | null): void {
    this.#pointer = at;
    this.#repaint();
  }

  get #selectedSpot(): Spot | undefined {
    const selected = this.#selected;
    if (selected === null) return undefined;
    return this.#spots.find(({ events, isMark }) => isMark && events.includes(selected));
  }

  #select(spot: Spot | undefined): void {
    this.#selected = spot?.events[0] ?? null;
    this.#repaint();
  }

  /** Selects an event and scrolls to it if it is not visible. */
  #choose(event: TimelineEvent): void {
    this.#selected = event;
    const { fromMs, toMs } = this.#window;
    const isSeen = event.atMs >= fromMs && event.atMs <= toMs;
    this.show(isSeen ? this.#window : moved(this.#window, event.atMs - (fromMs + toMs) / 2, this.#bounds));
  }

  /** Zooms into a group to separate its events, or by one step elsewhere. */
  #enter(spot: Spot | undefined, x: number): void {
    const first = spot?.events[0];
    const last = spot?.events.at(-1);
    if (first === undefined || last === undefined || first.atMs === last.atMs) return this.#zoom(ZOOM_IN, x);
    this.show(withMargin({ fromMs: first.atMs, toMs: last.atMs }, GROUP_MARGIN));
  }

  #key(event: KeyboardEvent): void {
    const action = keyActionOf(event);
    if (action === undefined) return;
    event.preventDefault();
    const spot = this.#selectedSpot;
    const x = spot?.x ?? this.#middleX;
    switch (action.kind) {
      case "move":
        return this.#move(action.share * this.#scale.widthPx);
      case "zoom":
        return this.#zoom(action.factor, x);
      case "all":
        return this.show(this.#bounds);
      case "enter":
        return this.#enter(spot, x);
      case "leave":
        return this.#select(undefined);
      case "step":
        return this.#step(action.by);
    }
  }

  /** Moves to the next or previous mark in time order, scrolling beyond the visible range if needed. */
  #step(by: 1 | -1): void {
    const marks = this.#spots.filter(({ isMark, x }) => isMark && x >= GUTTER_PX);
    marks.sort((a, b) => a.x - b.x || a.y - b.y);
    const at = marks.findIndex(({ events }) => this.#selected !== null && events.includes(this.#selected));
    const next = at === -1 ? marks.at(by === 1 ? 0 : -1) : marks[at + by];
    if (next !== undefined) return this.#select(next);
    const { fromMs, toMs } = this.#window;
    const timeOf = (event: TimelineEvent) => event.atMs;
    const beyond = by === 1 ? firstFrom(this.#events, toMs, timeOf) : firstFrom(this.#events, fromMs, timeOf) - 1;
    const event = this.#events[beyond];
    if (event !== undefined) this.#choose(event);
  }
}

/** Explains which data is missing, so that it is not mistaken for an absence of events. */
function missingOf({ withoutProcess = [] }: Timeline): string {
  if (withoutProcess.length === 0) return "";
  const nodes = `${withoutProcess.length === 1 ? "node" : "nodes"} ${withoutProcess.join(", ")}`;
  return `For ${nodes}, only cluster events are shown. Stalls and metrics are in each node's own timeline.`;
}
