/** Returns the names that occur more than once. */
export function namedTwice(names: Iterable<string>): ReadonlySet<string> {
  const named = new Set<string>();
  const twice = new Set<string>();
  for (const name of names) (named.has(name) ? twice : named).add(name);
  return twice;
}
