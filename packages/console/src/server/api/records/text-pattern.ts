/** The time of `indexOf` can be the product of both lengths. */
const NATIVE_SEARCH_LENGTH_MAX = 32;

/** Normalizes text for case-insensitive comparison. Unlike lowercasing, uppercasing does not depend on the context. */
export function foldCase(text: string): string {
  return text.toUpperCase();
}

/** Returns a function like `indexOf` for one text, whose time is linear (Knuth-Morris-Pratt). */
export function finderOf(wanted: string): (text: string, from: number) => number {
  if (wanted.length <= NATIVE_SEARCH_LENGTH_MAX) return (text, from) => text.indexOf(wanted, from);
  /** For each prefix, the length of its longest proper suffix that is a prefix too. */
  const borders = new Int32Array(wanted.length);
  const extend = (matched: number, code: number): number => {
    let length = matched;
    while (length > 0 && wanted.charCodeAt(length) !== code) length = borders[length - 1]!;
    return wanted.charCodeAt(length) === code ? length + 1 : 0;
  };
  for (let at = 1; at < wanted.length; at++) borders[at] = extend(borders[at - 1]!, wanted.charCodeAt(at));
  return (text, from) => {
    for (let at = from, matched = 0; at < text.length; at++) {
      matched = extend(matched, text.charCodeAt(at));
      if (matched === wanted.length) return at + 1 - matched;
    }
    return -1;
  };
}

/**
 * Returns a case-insensitive matcher for a whole text, in which `*` stands for any characters. It uses no regular
 * expression, because one with several wildcards can backtrack for minutes.
 */
export function patternOf(pattern: string): (text: string) => boolean {
  const [first = "", ...middle] = foldCase(pattern).split("*");
  const last = middle.pop();
  const parts = middle.filter((part) => part !== "").map((part) => ({ find: finderOf(part), length: part.length }));
  return (original) => {
    const text = foldCase(original);
    if (last === undefined) return text === first;
    if (!text.startsWith(first) || !text.endsWith(last)) return false;
    let position = first.length;
    for (const part of parts) {
      const found = part.find(text, position);
      if (found < 0) return false;
      position = found + part.length;
    }
    return position <= text.length - last.length;
  };
}
