import { html } from "./elements.ts";
import { symbolOf } from "./event-list.ts";
import { KIND_STYLES, KINDS } from "./kinds.ts";
import type { EventFilter } from "./rows.ts";
import type { Timeline, TimelineKind } from "./timeline.ts";

export interface ToolbarActions {
  /** Called when the filter changes. */
  filter(): void;
  zoom(factor: number): void;
  showAll(): void;
  /** Switches between UTC, which node logs use, and the viewer's time zone. */
  setUtc(isUtc: boolean): void;
}

/** The legend, whose entries toggle event kinds, plus a search field and zoom buttons. */
export class Toolbar {
  readonly element = html("div", { class: "chronik-timeline-bar" });
  readonly #kinds = html("div", { class: "chronik-timeline-kinds", role: "group", "aria-label": "Event kinds" });
  readonly #search = html("input", {
    type: "search",
    placeholder: "Search events",
    "aria-label": "Search events",
  });
  readonly #utc = html("button", { type: "button", title: "Show times in UTC, as in node logs" }, "UTC");
  readonly #hidden = new Set<TimelineKind>();
  readonly #actions: ToolbarActions;

  constructor(actions: ToolbarActions, { isUtc = false } = {}) {
    this.#actions = actions;
    this.#utc.setAttribute("aria-pressed", String(isUtc));
    this.#utc.addEventListener("click", () => {
      const isPressed = this.#utc.getAttribute("aria-pressed") !== "true";
      this.#utc.setAttribute("aria-pressed", String(isPressed));
      actions.setUtc(isPressed);
    });
    this.#search.addEventListener("input", () => actions.filter());
    const controls = html(
      "div",
      { class: "chronik-timeline-controls" },
      this.#search,
      this.#utc,
      button("−", "Zoom out", () => actions.zoom(2)),
      button("+", "Zoom in", () => actions.zoom(0.5)),
      button("All", "Show all events", () => actions.showAll()),
    );
    this.element.append(this.#kinds, controls);
  }

  get filter(): EventFilter {
    return { hidden: this.#hidden, search: this.#search.value.trim().toLowerCase() };
  }

  /** Shows the kinds that occur, and the UTC toggle if it would make a difference. */
  show({ events, isWallClock, toMs }: Timeline): void {
    this.#utc.hidden = !isWallClock || new Date(toMs).getTimezoneOffset() === 0;
    const counts = new Map<TimelineKind, number>();
    for (const { kind } of events) counts.set(kind, (counts.get(kind) ?? 0) + 1);
    const focused = this.#kinds.contains(document.activeElement) ? document.activeElement : null;
    const name = focused?.getAttribute("data-kind");
    const switches = KINDS.filter((kind) => counts.has(kind)).map((kind) => this.#switch(kind, counts.get(kind)!));
    this.#kinds.replaceChildren(...switches);
    switches.find((element) => element.getAttribute("data-kind") === name)?.focus();
  }

  #switch(kind: TimelineKind, count: number): HTMLButtonElement {
    const pressed = () => String(!this.#hidden.has(kind));
    const element = html(
      "button",
      { type: "button", class: "chronik-timeline-kind", "data-kind": kind, "aria-pressed": pressed() },
      symbolOf(kind),
      KIND_STYLES[kind].name,
      html("small", {}, count.toLocaleString("en")),
    );
    element.addEventListener("click", () => {
      if (!this.#hidden.delete(kind)) this.#hidden.add(kind);
      element.setAttribute("aria-pressed", pressed());
      this.#actions.filter();
    });
    return element;
  }
}

function button(text: string, label: string, action: () => void): HTMLButtonElement {
  const element = html("button", { type: "button", "aria-label": label, title: label }, text);
  element.addEventListener("click", action);
  return element;
}
