/**
 * Removes duplicate items. A description can be large, such as a group's members, so a small request that repeats it
 * thousands of times could otherwise exhaust memory.
 *
 * @param keyOf Returns equal keys for duplicates.
 */
export function once<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): readonly Item[] {
  if (items.length < 2) return items;
  const seen = new Set<unknown>();
  return items.filter((item) => {
    const key = keyOf(item);
    return !seen.has(key) && seen.add(key);
  });
}
