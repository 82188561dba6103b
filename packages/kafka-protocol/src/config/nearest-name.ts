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
    const distance = levenshtein(lower, candidate.toLowerCase());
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

/** Returns the edit distance between two strings (Wagner-Fischer algorithm with two rows). */
export function levenshtein(from: string, to: string): number {
  let previous = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let row = 1; row <= from.length; row++) {
    const current = [row];
    for (let column = 1; column <= to.length; column++) {
      const replaced = previous[column - 1]! + (from[row - 1] === to[column - 1] ? 0 : 1);
      current.push(Math.min(replaced, previous[column]! + 1, current[column - 1]! + 1));
    }
    previous = current;
  }
  return previous[to.length]!;
}
