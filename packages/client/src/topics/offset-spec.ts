/** A log position as given on the command line. */
export type OffsetSpec =
  | { readonly kind: "start" }
  | { readonly kind: "end" }
  | { readonly kind: "offset"; readonly offset: number }
  | { readonly kind: "time"; readonly timestamp: number };

/** The forms that {@link parseOffsetSpec} accepts, for help and error messages. */
export const OFFSET_SPECS = "start, end, an offset, or a time like 2026-01-31T12:00:00Z";

const WORDS: Readonly<Record<string, OffsetSpec>> = {
  start: { kind: "start" },
  beginning: { kind: "start" },
  earliest: { kind: "start" },
  end: { kind: "end" },
  latest: { kind: "end" },
};

/** Returns null if the text is not one of {@link OFFSET_SPECS}. */
export function parseOffsetSpec(text: string): OffsetSpec | null {
  const word = WORDS[text.toLowerCase()];
  if (word !== undefined) return word;
  if (/^\d+$/.test(text)) return Number.isSafeInteger(Number(text)) ? { kind: "offset", offset: Number(text) } : null;
  const timestamp = /^\d{4}-\d\d-\d\d/.test(text) ? Date.parse(text) : Number.NaN;
  return Number.isNaN(timestamp) ? null : { kind: "time", timestamp };
}
