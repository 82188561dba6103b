import { nodeClock, parseTime } from "@chronik/common";
import { parseDuration } from "@chronik/diagnostics";

/** A log position as given on the command line. */
export type OffsetSpec =
  | { readonly kind: "start" }
  | { readonly kind: "end" }
  | { readonly kind: "offset"; readonly offset: number }
  | { readonly kind: "time"; readonly timestamp: number };

/** The forms that {@link parseOffsetSpec} accepts, for help and error messages. */
export const OFFSET_SPECS = "start, end, an offset, a time like 2026-01-31T12:00:00Z, or an age like 1h";

const WORDS: ReadonlyMap<string, OffsetSpec> = new Map([
  ["start", { kind: "start" }],
  ["beginning", { kind: "start" }],
  ["earliest", { kind: "start" }],
  ["end", { kind: "end" }],
  ["latest", { kind: "end" }],
]);

/**
 * Returns null if the text is not one of {@link OFFSET_SPECS}. An age, also written `-1h`, is the time that long before
 * `nowMs`.
 */
export function parseOffsetSpec(text: string, nowMs: number = nodeClock.nowMs()): OffsetSpec | null {
  const word = WORDS.get(text.toLowerCase());
  if (word !== undefined) return word;
  if (/^\d+$/.test(text)) return Number.isSafeInteger(Number(text)) ? { kind: "offset", offset: Number(text) } : null;
  const ageMs = parseDuration(text.replace(/^-/, ""));
  const time = ageMs === null ? parseTime(text) : ({ ok: true, value: nowMs - ageMs } as const);
  // ListOffsets gives negative timestamps other meanings, such as the end of the log.
  return time?.ok ? { kind: "time", timestamp: Math.max(0, time.value) } : null;
}

/** Returns the reason why {@link parseOffsetSpec} rejects a text. */
export function offsetSpecProblem(text: string): string {
  const time = parseTime(text);
  return time?.ok === false ? time.problem : `it must be ${OFFSET_SPECS}`;
}
