/** Handles objects whose property names are generated, such as order lines by a random id. */
import type { Item } from "./items.ts";

/** Returns the paths of the objects that have no property name in common between two runs, each with a final dot. */
export function findKeyedObjects(one: readonly Item[], other: readonly Item[]): string[] {
  const found: string[] = [];
  for (;;) {
    const [names, otherNames] = [namesOf(one, found), namesOf(other, found)];
    const next = [...names].find(([parent, own]) => {
      const others = otherNames.get(parent);
      return others !== undefined && [...own].every((name) => !others.has(name));
    });
    if (next === undefined) return found;
    found.push(next[0]);
  }
}

/** Renames each property of those objects to `*`, so that its values are still compared. */
export function withoutKeys(item: Item, parents: readonly string[]): Item {
  if (parents.length === 0) return item;
  const renamed = <Value>(byPath: ReadonlyMap<string, readonly Value[]>) => {
    const result = new Map<string, Value[]>();
    for (const [path, values] of byPath) result.getOrInsert(withoutKey(path, parents), []).push(...values);
    return result;
  };
  return { ...item, fields: renamed(item.fields), origins: renamed(item.origins) };
}

/** Returns a path as {@link withoutKeys} renames it. */
export function withoutKey(path: string, parents: readonly string[]): string {
  return parents.reduce(
    (text, parent) => (text.startsWith(parent) ? parent + text.slice(parent.length).replace(/^[^.[]*/, "*") : text),
    path,
  );
}

function namesOf(items: readonly Item[], parents: readonly string[]): Map<string, Set<string>> {
  const names = new Map<string, Set<string>>();
  for (const path of items.flatMap((item) => [...withoutKeys(item, parents).fields.keys()])) {
    for (const { 0: name, index } of path.matchAll(/(?<=\.)[^.[]*/g)) {
      const parent = path.slice(0, index);
      names.getOrInsertComputed(parent, () => new Set()).add(name);
    }
  }
  return names;
}
