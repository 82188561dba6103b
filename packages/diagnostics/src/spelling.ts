/**
 * Returns the candidate that a misspelled name most likely means, or undefined if none is close. The edit distance may
 * be at most a quarter of the name's length (2 is always allowed), so that unrelated names get no misleading
 * suggestion. A candidate with the same words in another order also matches.
 */
export function nearestName(name: string, candidates: Iterable<string>): string | undefined {
  const lower = name.toLowerCase();
  let nearest: string | undefined;
  let least = Math.max(2, Math.floor(name.length / 4)) + 1;
  for (const candidate of candidates) {
    if (Math.abs(candidate.length - lower.length) >= least) continue;
    if (candidate.length === lower.length && sortedWords(candidate.toLowerCase()) === sortedWords(lower)) {
      return candidate;
    }
    const distance = editDistance(lower, candidate.toLowerCase());
    if (distance < least) {
      least = distance;
      nearest = candidate;
    }
  }
  return nearest;
}

function sortedWords(name: string): string {
  return name.split(".").sort().join(".");
}

/**
 * Returns whether two names have the same words, apart from words such as "max", or differ by a typo. It is stricter
 * than {@link nearestName}, because its callers accept an unknown option unless it is similar to a known one.
 *
 * @param typosMax By default none for a short name, because one edit often turns it into an unrelated word.
 */
export function isSimilar(given: string, name: string, typosMax = Math.min(Math.floor(name.length / 5), 2)): boolean {
  return mainWords(given) === mainWords(name) || editDistance(given.toLowerCase(), name.toLowerCase()) <= typosMax;
}

function mainWords(name: string): string {
  const words = name.split(/[._-]|(?<=[a-z])(?=[A-Z])/).map((word) => word.toLowerCase());
  return words
    .filter((word) => !["max", "min", "ms", "is"].includes(word))
    .sort()
    .join();
}

/**
 * Returns the number of edits between two strings. An edit inserts, removes or replaces a character, or swaps two
 * adjacent ones (optimal string alignment).
 */
export function editDistance(from: string, to: string): number {
  let beforePrevious: number[] = [];
  let previous = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let row = 1; row <= from.length; row++) {
    const current = [row];
    for (let column = 1; column <= to.length; column++) {
      const replaced = previous[column - 1]! + (from[row - 1] === to[column - 1] ? 0 : 1);
      const isSwap = from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      const swapped = isSwap ? beforePrevious[column - 2]! + 1 : replaced;
      current.push(Math.min(replaced, swapped, previous[column]! + 1, current[column - 1]! + 1));
    }
    [beforePrevious, previous] = [previous, current];
  }
  return previous[to.length]!;
}
