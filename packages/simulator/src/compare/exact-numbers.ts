/** Keeps the digits of JSON numbers that `JSON.parse` would round, such as 64-bit ids. */

/** A double holds any number of up to 15 digits, unless its exponent has three. */
const LONG = /(?:\d\.?){16}|\d[eE][+-]?\d{3}/;

/** The source text access of `JSON`, which TypeScript does not declare. */
const json = JSON as unknown as {
  parse(
    text: string,
    reviver: (this: object, key: string, value: unknown, at: { source?: string }) => unknown,
  ): unknown;
  rawJSON(text: string): object;
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
};

/** The source text of the fragile numbers in an object or array, by property. */
const sources = new WeakMap<object, Map<string, string>>();

/**
 * Returns the same values as `JSON.parse`, but `JSON.stringify` writes their numbers with the original digits. For
 * that, an object or array with a fragile number gets a `toJSON` method that is not enumerable.
 */
export function parseKeepingDigits(text: string): unknown {
  // A number cannot carry its text, so one that would be rounded becomes raw JSON.
  if (/^-?\d/.test(text) && isRounded(text)) return json.rawJSON(text);
  return json.parse(text, function (key, value, { source }) {
    if (typeof value !== "number" || !isFragile(source!)) return value;
    if (!sources.has(this)) {
      if (Object.hasOwn(this, "toJSON"))
        throw new TypeError(`cannot keep the digits of ${source} beside a field toJSON; write the body as a string`);
      sources.set(this, new Map());
      Object.defineProperty(this, "toJSON", { value: withDigits, enumerable: false });
    }
    sources.get(this)!.set(key, source!);
    return value;
  });
}

function withDigits(this: Record<string, unknown>): object {
  const copy = (Array.isArray(this) ? [...this] : { ...this }) as Record<string, unknown>;
  // The caller may have changed a number since it was parsed.
  for (const [key, source] of sources.get(this)!) if (copy[key] === Number(source)) copy[key] = json.rawJSON(source);
  return copy;
}

/** Returns the JSON of an object or array from {@link parseKeepingDigits}, if it has a fragile number. */
export function exactTextOf(value: unknown): string | undefined {
  return sources.has(value as object) ? JSON.stringify(value) : undefined;
}

/** Like `JSON.parse`, but a number that would be rounded becomes raw JSON. */
function parseExactly(text: string): unknown {
  if (!LONG.test(text)) return JSON.parse(text);
  return json.parse(text, (_, value, { source }) =>
    typeof value === "number" && isRounded(source!) ? json.rawJSON(source!) : value,
  );
}

/** Returns undefined unless the text is a JSON object or array. */
export function jsonOf(text: string): object | undefined {
  try {
    return /^\s*[[{]/.test(text) ? (parseExactly(text) as object) : undefined;
  } catch {
    // Text that merely starts with a bracket.
    return undefined;
  }
}

/** Returns the digits of a number that {@link parseExactly} has kept. */
export function digitsOf(value: unknown): string | undefined {
  return json.isRawJSON(value) ? value.rawJSON : undefined;
}

function isRounded(token: string): boolean {
  return isFragile(token) && LONG.test(token);
}

/** Whether parsing and serializing would write the number differently. */
function isFragile(token: string): boolean {
  return String(Number(token)) !== token;
}
