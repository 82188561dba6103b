import type { NearMisses } from "../../../api.ts";
import { booleanIn, RequestError } from "../api-request.ts";
import type { Decoding, ReadableRecord } from "./decoder.ts";
import { hasJsonField } from "./json-field.ts";
import { finderOf, foldCase, patternOf } from "./text-pattern.ts";

export type Matches = (record: ReadableRecord) => boolean;

/** Whether a record matches, or else the only reason why it does not. */
export type Comparison = "match" | "different" | keyof NearMisses;

interface Filter {
  readonly matches: Matches;
  /** Like `matches`, but ignores the white space that a viewer can easily miss. */
  readonly almostMatches?: Matches | undefined;
}

/** Includes the characters that have no width. */
const WHITE_SPACE = /[\s\u200b\u2060]+/g;

/** Each filter can read the whole record, during which other viewers wait. */
const FILTERS_MAX = 10;

/** A quoted name may contain `=`. */
const CONDITION = /^((?:\["[^"]*"\]|\['[^']*'\]|[^=])*)(?:=(.*))?$/s;

/** By query parameter, cheapest first. */
const FILTERS: Readonly<Record<string, (text: string, count: number) => Filter>> = {
  key: (text) => ({ matches: keyFilter(text, patternOf), almostMatches: keyFilter(text, loosePatternOf) }),
  header: (text) => ({ matches: headerFilter(text, patternOf), almostMatches: headerFilter(text, loosePatternOf) }),
  search: (text) => ({
    matches: textFilter(text),
    almostMatches: ["", text].includes(text.trim()) ? undefined : textFilter(text.trim()),
  }),
  field: (text, count) => ({ matches: fieldFilter(text, count) }),
};

/**
 * Returns a matcher for the records that pass all filters of the query. A filter may be repeated.
 *
 * @throws RequestError if a filter is invalid.
 */
export function filtersIn(query: URLSearchParams): Matches {
  const compare = comparerIn(query);
  return (record) => compare(record) === "match";
}

/** Like {@link filtersIn}, but also reports near misses. */
export function comparerIn(query: URLSearchParams): (record: ReadableRecord) => Comparison {
  const withAborted = booleanIn(query, "aborted") ?? false;
  const filters = Object.entries(FILTERS).flatMap(([name, filterOf]) => {
    const texts = query.getAll(name).filter((text) => text !== "");
    return texts.map((text) => filterOf(text, texts.length));
  });
  if (filters.length > FILTERS_MAX) throw new RequestError(400, `a search can have at most ${FILTERS_MAX} filters`);
  return (record) => {
    let isExact = true;
    for (const { matches, almostMatches } of filters) {
      if (matches(record)) continue;
      if (!almostMatches?.(record)) return "different";
      isExact = false;
    }
    if (!isExact) return "whiteSpace";
    return withAborted || record.transaction !== "aborted" ? "match" : "aborted";
  };
}

function loosePatternOf(pattern: string): (text: string) => boolean {
  const isWanted = patternOf(pattern.replace(WHITE_SPACE, ""));
  return (text) => isWanted(text.replace(WHITE_SPACE, ""));
}

function textFilter(text: string): Matches {
  const find = finderOf(foldCase(text));
  const hasText = (searched: string) => find(foldCase(searched), 0) >= 0;
  const isIn = (bytes: Uint8Array | null) => bytes !== null && hasText(textOf(bytes));
  const isInDecoded = (decoding: Decoding | undefined) => hasText(jsonOf(decoding) ?? "");
  return ({ key, value, headers, decodings }) =>
    isIn(key) ||
    isIn(value) ||
    isInDecoded(decodings?.key) ||
    isInDecoded(decodings?.value) ||
    headers.some((header) => hasText(header.key) || isIn(header.value));
}

function keyFilter(text: string, compile: typeof patternOf): Matches {
  const isWanted = compile(text);
  // A decoded string is compared without its quotes.
  const isDecoded = (json: string | null) => json !== null && isWanted(json.startsWith('"') ? JSON.parse(json) : json);
  return ({ key, decodings }) => key !== null && (isWanted(textOf(key)) || isDecoded(jsonOf(decodings?.key)));
}

function headerFilter(text: string, compile: typeof patternOf): Matches {
  const { name, value } = parseCondition(text, "header", "source=shop");
  const isName = compile(name);
  const isValue = value === null ? null : compile(value);
  return ({ headers }) =>
    headers.some(
      (header) => isName(header.key) && (isValue === null || (header.value !== null && isValue(textOf(header.value)))),
    );
}

function fieldFilter(text: string, count: number): Matches {
  const { name, value: wanted } = parseCondition(text, "field", "customer.id=42");
  const hasField = hasJsonField(name, wanted, count);
  return ({ value, decodings }) => {
    const decoding = decodings?.value;
    if (decoding !== undefined && "json" in decoding) return hasField(decoding.json, decoding.unions);
    return value !== null && hasField(textOf(value));
  };
}

/** Splits `name=value`. The value is null if it is missing or empty, as it is while the viewer is typing. */
function parseCondition(text: string, filter: string, example: string): { name: string; value: string | null } {
  const [, name = "", value = ""] = CONDITION.exec(text)!.map((part) => part?.trim());
  if (name === "") throw new RequestError(400, `the ${filter} filter must start with a name, as in ${example}`);
  return { name, value: value === "" ? null : value };
}

function jsonOf(decoding: Decoding | undefined): string | null {
  return decoding !== undefined && "json" in decoding ? decoding.json : null;
}

function textOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString();
}
