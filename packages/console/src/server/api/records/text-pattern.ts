/** Normalizes text for case-insensitive comparison. Unlike lowercasing, uppercasing does not depend on the context. */
export function foldCase(text: string): string {
  return text.toUpperCase();
}

/**
 * Returns a case-insensitive matcher for a whole text, in which `*` stands for any characters. It uses no regular
 * expression, because one with several wildcards can backtrack for minutes.
 */
export function patternOf(pattern: string): (text: string) => boolean {
  const [first = "", ...middle] = foldCase(pattern).split("*");
  const last = middle.pop();
  return (original) => {
    const text = foldCase(original);
    if (last === undefined) return text === first;
    if (!text.startsWith(first) || !text.endsWith(last)) return false;
    let position = first.length;
    for (const part of middle) {
      const found = text.indexOf(part, position);
      if (found < 0) return false;
      position = found + part.length;
    }
    return position <= text.length - last.length;
  };
}
