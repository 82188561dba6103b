import { markUnions, parsePath, scalarsOf, valuesAt } from "./json-path.ts";
import { patternOf } from "./text-pattern.ts";

const CONTAINER = /^\s*[{[]/;
const NUMBER = /^(-?)(\d+)(?:\.(\d+))?(?:e([+-]?\d+))?$/i;
/** In valid JSON: an escape sequence, a quote, or something that is a number unless it is inside a string. */
const TOKEN = /\\.|"|-?\d[\d.eE+-]*/g;
/** Parsing can take a second and 100 MB at this length, during which other viewers wait. */
const PARSED_LENGTH_MAX = 4 * 1024 * 1024;

/**
 * Returns a matcher for JSON texts that have a field with the wanted value. It also accepts those that are too long to
 * parse, so that a search omits no match.
 *
 * @param path Such as `customer.id` or `items[0].sku`. An array without an index stands for any of its elements.
 * @param wanted A number, or a pattern (see {@link patternOf}) that may be quoted. Null accepts any value.
 * @param filterCount The number of such filters in the search, which share the limit on the length.
 * @throws RequestError if the path has unsupported syntax.
 */
export function hasJsonField(
  path: string,
  wanted: string | null,
  filterCount = 1,
): (json: string, unions?: readonly number[]) => boolean {
  const steps = parsePath(path);
  const isText = patternOf(wanted?.replace(/^"(.*)"$/s, "$1") ?? "*");
  const number = canonicalNumber(wanted ?? "");
  const isWanted = (digits: unknown) =>
    number === null ? isText(`${digits}`) : canonicalNumber(`${digits}`) === number;
  const mayBeWanted = (value: number) => (number === null ? wanted!.includes("*") : value === Number(wanted));
  return (text, unions = []) => {
    if (text.length * filterCount > PARSED_LENGTH_MAX) return CONTAINER.test(text);
    const json = markUnions(text, unions);
    const found = valuesAt(parse(json), steps);
    if (wanted === null) return found.length > 0;
    const values = found.flatMap(scalarsOf);
    if (values.some((value) => isScalarText(value) && isText(String(value)))) return true;
    const candidates = values.flatMap((value, at) => (typeof value === "number" && mayBeWanted(value) ? [at] : []));
    if (candidates.length === 0) return false;
    // JSON.parse rounds numbers to 53 bits, so confirm the match with the original digits.
    const exact = valuesAt(parse(quoteNumbers(json)), steps).flatMap(scalarsOf);
    return candidates.some((at) => isWanted(exact[at]));
  };
}

function isScalarText(value: unknown): boolean {
  return value === null || typeof value === "string" || typeof value === "boolean";
}

/** Returns undefined unless the text is a JSON object or array. */
function parse(json: string): unknown {
  if (!CONTAINER.test(json)) return undefined;
  try {
    // JSON.parse rejects a byte order mark.
    return JSON.parse(json.trimStart());
  } catch {
    return undefined;
  }
}

/** Turns the numbers of a valid JSON text into strings. */
function quoteNumbers(json: string): string {
  let isInString = false;
  return json.replace(TOKEN, (token) => {
    if (token === '"') isInString = !isInString;
    return isInString || token === '"' ? token : `"${token}"`;
  });
}

/** Returns the same text for all spellings of a number, such as `1.50` and `15e-1`. Null if it is not a number. */
function canonicalNumber(text: string): string | null {
  const [, sign, whole, fraction = "", exponent = "0"] = NUMBER.exec(text) ?? [];
  if (whole === undefined) return null;
  const digits = (whole + fraction).replace(/^0+/, "");
  let end = digits.length;
  while (digits[end - 1] === "0") end--;
  return end === 0 ? "0" : `${sign}${digits.slice(0, end)}e${Number(exponent) - fraction.length + digits.length - end}`;
}
