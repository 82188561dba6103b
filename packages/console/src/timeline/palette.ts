import { html } from "./elements.ts";
import { KINDS } from "./kinds.ts";
import type { TimelineKind } from "./timeline.ts";

const NAMES = ["text", "quiet", "background", "lane", "line", "focus"] as const;
export const SERIES_COLORS = 6;

/** Resolves CSS custom properties to colors for the canvas, by reading them from hidden sample elements. */
export class Palette {
  /** A hidden element that must be placed inside the timeline, so that it inherits its colors. */
  readonly element = html("div", { class: "chronik-timeline-colors", "aria-hidden": "true" });
  readonly #samples = new Map<string, HTMLElement>();
  readonly #colors = new Map<string, string>();

  /** @param onChange Called when the page's colors change, such as on a switch to dark mode. */
  constructor(onChange: () => void) {
    const series = Array.from({ length: SERIES_COLORS }, (_, index) => `series-${index + 1}`);
    for (const name of [...NAMES, ...KINDS, ...series]) {
      const sample = html("i", { class: `of-${name}` });
      this.#samples.set(name, sample);
      this.element.append(sample);
    }
    // The samples have a short color transition only so that this event fires.
    this.element.addEventListener("transitionend", onChange);
  }

  /** Reads the colors again. */
  refresh(): void {
    for (const [name, sample] of this.#samples) this.#colors.set(name, getComputedStyle(sample).color);
  }

  of(name: (typeof NAMES)[number] | TimelineKind | `series-${number}`): string {
    return this.#colors.get(name) ?? "gray";
  }
}
