import { formatDuration } from "@chronik/diagnostics";
import type { Clock } from "./clock.ts";
import { html } from "./elements.ts";
import { KIND_STYLES } from "./kinds.ts";
import type { Spot } from "./plot.ts";
import { nameOfLane } from "./rows.ts";
import type { TimelineEvent } from "./timeline.ts";

const HOVERED = 4;
const PINNED = 200;
const DISTANCE_PX = 14;
const LIFT_PX = 18;

/** The tooltip that describes a mark's events. It is a live region for screen readers. */
export class Details {
  readonly element = html("div", { class: "chronik-timeline-details", role: "status" });
  #shown = "";

  /** A pinned tooltip stays when the pointer leaves, and its text can be selected. */
  show(spot: Spot, clock: Clock, { pinned = false } = {}): void {
    const { events } = spot;
    const title = titleOf(events, clock);
    const shown = `${pinned} ${title} ${events[0]!.atMs}`;
    // Rewrite only on change, so that reading or selecting the text survives a repaint.
    if (shown !== this.#shown) this.#write(events, { title, clock, pinned });
    this.#shown = shown;
    this.#place(spot);
  }

  hide(): void {
    if (this.#shown === "") return;
    this.#shown = "";
    this.element.replaceChildren();
    this.element.classList.remove("pinned");
  }

  #write(
    events: readonly TimelineEvent[],
    { title, clock, pinned }: { title: string; clock: Clock; pinned: boolean },
  ): void {
    const lines = events.slice(0, pinned ? PINNED : HOVERED).map((event) => html("p", {}, lineOf(event, clock)));
    const rest = events.length - lines.length;
    const more =
      rest > 0 ? [html("p", { class: "chronik-timeline-quiet" }, `and ${rest} more (double-click to zoom in)`)] : [];
    this.element.replaceChildren(html("p", {}, html("strong", {}, title)), ...lines, ...more);
    this.element.classList.toggle("pinned", pinned);
  }

  /**
   * Places the tooltip beside the mark, because simultaneous events are above and below it. Falls back to below the
   * mark.
   */
  #place({ x, y, left: markLeft, right, isMark }: Spot): void {
    const width = this.element.offsetWidth;
    const leftMax = this.element.parentElement!.clientWidth - width;
    const after = (isMark ? right : x) + DISTANCE_PX;
    const before = markLeft - DISTANCE_PX - width;
    const isBeside = after <= leftMax || before >= 0;
    const left = isBeside ? (after <= leftMax ? after : before) : Math.min(markLeft, Math.max(0, leftMax));
    const top = isBeside ? y - LIFT_PX : y + DISTANCE_PX;
    this.element.style.transform = `translate(${Math.round(left)}px, ${Math.round(top)}px)`;
  }
}

function titleOf(events: readonly TimelineEvent[], clock: Clock): string {
  const [first] = events;
  const { name } = KIND_STYLES[first!.kind];
  const where = nameOfLane(first!.node, first!.process);
  if (events.length === 1) return `${clock.date(first!.atMs)} ${where}: ${name}`.trim();
  const took = formatDuration(events.at(-1)!.atMs - first!.atMs);
  return `${where}: ${name}, ${events.length} events in ${took}`;
}

function lineOf(event: TimelineEvent, clock: Clock): string {
  const { atMs, endMs, text } = event;
  const lasted = endMs !== undefined && endMs > atMs ? ` (lasted ${formatDuration(endMs - atMs)})` : "";
  return `${clock.exact(atMs)}  ${text}${lasted}`;
}
