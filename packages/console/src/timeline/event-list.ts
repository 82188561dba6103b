import { formatDuration } from "@chronik/diagnostics";
import type { Clock } from "./clock.ts";
import { html, svg } from "./elements.ts";
import { KIND_STYLES } from "./kinds.ts";
import { nameOfLane } from "./rows.ts";
import type { TimelineEvent, TimelineKind } from "./timeline.ts";

const PAGE = 200;

/** A text list of the events, which also serves screen readers. */
export class EventList {
  readonly element: HTMLDetailsElement;
  readonly #title = html("summary");
  readonly #items = html("ol");
  readonly #more = html("button", { type: "button" }, "Show more");
  readonly #onChoose: (event: TimelineEvent) => void;
  #events: readonly TimelineEvent[] = [];
  #clock: Clock | null = null;

  constructor(onChoose: (event: TimelineEvent) => void) {
    this.#onChoose = onChoose;
    this.element = html("details", { class: "chronik-timeline-list", open: "" }, this.#title, this.#items, this.#more);
    this.#more.addEventListener("click", () => this.#add());
  }

  /** Shows the events of the visible range. Updates incrementally, so that the reader keeps their position. */
  show(events: readonly TimelineEvent[], clock: Clock): void {
    const dropped = clock.isLike(this.#clock) ? this.#droppedFrom(events) : null;
    const before = this.#events;
    this.#events = events;
    this.#clock = clock;
    this.#title.textContent = events.length === 1 ? "1 event" : `${events.length.toLocaleString("en")} events`;
    const items = [...this.#items.children];
    for (const item of items.slice(0, dropped ?? items.length)) item.remove();
    if (dropped === null) return this.#add();
    for (const [index, item] of items.slice(dropped).entries()) {
      // A lasting event was extended or has ended.
      if (events[index]!.endMs !== before[dropped + index]!.endMs) item.replaceWith(this.#item(events[index]!));
    }
    if (this.#more.hidden) this.#add();
  }

  /** Returns how many events were dropped from the front if the new list continues the old one, or else null. */
  #droppedFrom(events: readonly TimelineEvent[]): number | null {
    const [first] = events;
    const dropped = this.#events.findIndex((event) => isSame(event, first));
    const isContinuation =
      dropped >= 0 && this.#events.slice(dropped).every((event, index) => isSame(event, events[index]));
    return isContinuation ? dropped : null;
  }

  #add(): void {
    const shown = this.#items.childElementCount;
    this.#items.append(...this.#events.slice(shown, shown + PAGE).map((event) => this.#item(event)));
    this.#more.hidden = this.#items.childElementCount >= this.#events.length;
  }

  #item(event: TimelineEvent): HTMLLIElement {
    const { atMs, endMs, kind, node, process, text } = event;
    const lasted = endMs !== undefined && endMs > atMs ? ` (lasted ${formatDuration(endMs - atMs)})` : "";
    const button = html(
      "button",
      { type: "button" },
      html("span", { class: "chronik-timeline-quiet" }, this.#clock!.exact(atMs)),
      symbolOf(kind),
      html("span", {}, `${nameOfLane(node, process)} · ${KIND_STYLES[kind].name}`),
      html("span", {}, `${text}${lasted}`),
    );
    button.addEventListener("click", () => this.#onChoose(event));
    return html("li", {}, button);
  }
}

function isSame(one: TimelineEvent, other: TimelineEvent | undefined): boolean {
  return (
    one.atMs === other?.atMs && one.text === other.text && one.node === other.node && one.process === other.process
  );
}

/** Returns the icon of an event kind. */
export function symbolOf(kind: TimelineKind): SVGElement {
  const shape = svg("path", { d: KIND_STYLES[kind].path, class: "shape" });
  return svg(
    "svg",
    { width: 14, height: 14, viewBox: "-7.5 -7.5 15 15", class: `of-${kind}`, "aria-hidden": "true" },
    shape,
  );
}
