import { lengthOf, type TimeWindow } from "./time-window.ts";
import type { Timeline } from "./timeline.ts";

export interface Tick {
  readonly ms: number;
  readonly label: string;
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
const SMALL = [1, 2, 5, 10, 20, 50, 100, 200, 500];
const SECONDS = [1, 2, 5, 10, 15, 30].flatMap((count) => [count * SECOND]);
const LARGE = [1, 2, 5, 10, 15, 30]
  .map((count) => count * MINUTE)
  .concat([1, 2, 3, 6, 12].map((count) => count * HOUR));
const DAYS = [1, 2, 7, 14, 28, 91, 365, 3650].map((count) => count * DAY);
const STEPS = [...SMALL, ...SECONDS, ...LARGE, ...DAYS];

/** Formats times as time of day, or as seconds since the start of a run. */
export class Clock {
  readonly #isWallClock: boolean;
  readonly #isUtc: boolean;

  constructor({ isWallClock }: Pick<Timeline, "isWallClock">, { isUtc = false } = {}) {
    this.#isWallClock = isWallClock;
    this.#isUtc = isUtc;
  }

  get isWallClock(): boolean {
    return this.#isWallClock;
  }

  /** Returns whether the other clock formats times identically. */
  isLike(other: Clock | null): boolean {
    return other !== null && other.#isWallClock === this.#isWallClock && other.#isUtc === this.#isUtc;
  }

  /** Returns the time zone label, or an empty string for relative time. */
  zoneAt(ms: number): string {
    if (!this.#isWallClock) return "";
    const minutes = Math.round(this.#offsetMs(ms) / MINUTE);
    if (minutes === 0) return "UTC";
    const hours = Math.floor(Math.abs(minutes) / 60);
    const rest = Math.abs(minutes) % 60;
    return `UTC${minutes < 0 ? "−" : "+"}${hours}${rest === 0 ? "" : `:${two(rest)}`}`;
  }

  /** Formats with millisecond precision. */
  exact(ms: number): string {
    if (!this.#isWallClock) return `${(ms / SECOND).toFixed(3)} s`;
    return this.#iso(ms).slice(11, 23);
  }

  date(ms: number): string {
    return this.#isWallClock ? this.#iso(ms).slice(0, 10) : "";
  }

  /** Returns at most `countMax` ticks at round times. */
  ticks(window: TimeWindow, countMax: number): Tick[] {
    const length = lengthOf(window);
    const stepMs = STEPS.find((step) => length / step <= countMax) ?? STEPS.at(-1)!;
    const offsetMs = this.#isWallClock ? this.#offsetMs(window.fromMs) : 0;
    const ticks: Tick[] = [];
    let ms = Math.ceil((window.fromMs + offsetMs) / stepMs) * stepMs - offsetMs;
    for (; ms <= window.toMs; ms += stepMs) ticks.push({ ms, label: this.#label(ms, stepMs) });
    return ticks;
  }

  #label(ms: number, stepMs: number): string {
    if (!this.#isWallClock) {
      const digits = stepMs >= SECOND ? 0 : stepMs >= 100 ? 1 : stepMs >= 10 ? 2 : 3;
      return `${(ms / SECOND).toFixed(digits)} s`;
    }
    const iso = this.#iso(ms);
    if (iso.slice(11, 23) === "00:00:00.000") return iso.slice(0, 10);
    return iso.slice(11, stepMs >= MINUTE ? 16 : stepMs >= SECOND ? 19 : 23);
  }

  #iso(ms: number): string {
    const date = new Date(Math.round(ms + this.#offsetMs(ms)));
    return Number.isNaN(date.getTime()) ? "-".repeat(24) : date.toISOString();
  }

  #offsetMs(ms: number): number {
    return this.#isUtc ? 0 : -new Date(ms).getTimezoneOffset() * MINUTE || 0;
  }
}

function two(number: number): string {
  return String(number).padStart(2, "0");
}
