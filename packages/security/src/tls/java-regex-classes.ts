/** Java's predefined character classes, each as JavaScript source that matches one code point under the `u` flag. */

export const ANY = "[^]";

/** The classes `\d`, `\h`, `\s`, `\v` and `\w`. Their uppercase forms are the complements. */
export const SHORTHAND_CLASSES: ReadonlyMap<string, string> = new Map([
  ["d", "[0-9]"],
  ["h", "[ \\t\\xa0\\u1680\\u180e\\u2000-\\u200a\\u202f\\u205f\\u3000]"],
  ["s", "[ \\t-\\r]"],
  ["v", "[\\n-\\r\\x85\\u2028\\u2029]"],
  ["w", "\\w"],
]);

const POSIX_CLASSES: ReadonlyMap<string, string> = new Map([
  ["ASCII", "[\\0-\\x7f]"],
  ["Alnum", "[a-zA-Z0-9]"],
  ["Alpha", "[a-zA-Z]"],
  ["Blank", "[ \\t]"],
  ["Cntrl", "[\\0-\\x1f\\x7f]"],
  ["Digit", "[0-9]"],
  ["Graph", "[!-~]"],
  ["Lower", "[a-z]"],
  ["Print", "[ -~]"],
  ["Punct", "[!-/:-@\\[-`{-~]"],
  ["Space", "[ \\t-\\r]"],
  ["Upper", "[A-Z]"],
  ["XDigit", "[0-9a-fA-F]"],
]);

const UNICODE_PROPERTIES: ReadonlyMap<string, string> = new Map([
  ["IsAlphabetic", "Alphabetic"],
  ["IsDigit", "Nd"],
  ["IsLetter", "L"],
  ["javaDigit", "Nd"],
  ["javaLetter", "L"],
]);

/** Returns the class `\p{name}`, or undefined if it has no exact counterpart. */
export function namedClass(name: string, ignoresCase: boolean): string | undefined {
  const posix = POSIX_CLASSES.get(ignoresCase ? name.replace(/^(Lower|Upper)$/, "Alpha") : name);
  if (posix !== undefined) return posix;
  const category = /^(?:Is|gc=|general_category=)?([CLMNPSZ][a-z]?)$/.exec(name)?.[1];
  const script = /^(?:Is|sc=|script=)(\w+)$/.exec(name)?.[1];
  const property =
    UNICODE_PROPERTIES.get(name) ??
    (ignoresCase ? category?.replace(/^L[lut]$/, "LC") : category) ??
    (script && `Script=${script}`);
  if (property === undefined) return undefined;
  try {
    return new RegExp(`\\p{${property}}`, "u").source;
  } catch {
    return undefined;
  }
}

/** Returns the class of a range of code points. Java's `(?i)` ignores only the case of ASCII letters. */
export function rangeClass(from: number, to: number, ignoresCase: boolean): string {
  const codes = (low: number, high: number) => (low > high ? "" : `\\u{${low.toString(16)}}-\\u{${high.toString(16)}}`);
  if (!ignoresCase) return `[${codes(from, to)}]`;
  const lower = codes(Math.max(from, 0x41) + 0x20, Math.min(to, 0x5a) + 0x20);
  const upper = codes(Math.max(from, 0x61) - 0x20, Math.min(to, 0x7a) - 0x20);
  return `[${codes(from, to)}${lower}${upper}]`;
}

export function complement(source: string): string {
  return `(?:(?!${source})${ANY})`;
}
