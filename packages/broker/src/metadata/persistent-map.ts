/**
 * An immutable string map. An update returns a new map that shares nearly all of the old one, at logarithmic cost.
 *
 * It is a hash array mapped trie (Bagwell, "Ideal Hash Trees", 2001): each level consumes five bits of the key's hash
 * and stores only the occupied slots.
 *
 * Invariants:
 * - The shape, and thus the iteration order, depends only on the contents. It is the same on every node, including one
 *   that started from a snapshot.
 * - Shared subtrees are the same object, so {@link changesBetween} visits only the differences.
 */

const BITS = 5;
const MASK = 2 ** BITS - 1;

type Item<V> = readonly [key: string, value: V];

/** The entries with one hash, sorted by key. There is rarely more than one. */
interface Leaf<V> {
  readonly hash: number;
  readonly items: readonly Item<V>[];
}

interface Branch<V> {
  /** Bitmap of the occupied slots. */
  readonly slots: number;
  /** The occupied slots, in order. Only the root may have a single leaf. */
  readonly children: readonly Tree<V>[];
}

type Tree<V> = Leaf<V> | Branch<V>;

const NOTHING: Branch<never> = { slots: 0, children: [] };

interface Sought {
  readonly hash: number;
  readonly key: string;
}

export interface MapChange<V> {
  /** Undefined if the key was added. */
  readonly before: V | undefined;
  /** Undefined if the key was removed. */
  readonly after: V | undefined;
}

export class PersistentMap<V extends {}> implements ReadonlyMap<string, V> {
  static readonly #empty = new PersistentMap<never>(NOTHING, 0);

  readonly #root: Branch<V>;
  readonly size: number;

  private constructor(root: Branch<V>, size: number) {
    this.#root = root;
    this.size = size;
  }

  /** Builds a map. For duplicate keys the last entry wins. */
  static of<V extends {}>(entries: Iterable<Item<V>> = []): PersistentMap<V> {
    let map: PersistentMap<V> = PersistentMap.#empty;
    for (const [key, value] of entries) map = map.with(key, value);
    return map;
  }

  get(key: string): V | undefined {
    return find(this.#root, 0, { hash: hashOf(key), key });
  }

  has(key: string): boolean {
    return this.get(key) !== undefined;
  }

  /** Sets a key. Returns the same map if it already holds this value. */
  with(key: string, value: V): PersistentMap<V> {
    const before = this.get(key);
    if (before === value) return this;
    const root = put(this.#root, 0, { hash: hashOf(key), items: [[key, value]] });
    return new PersistentMap(root, this.size + (before === undefined ? 1 : 0));
  }

  /** Removes a key. Returns the same map if the key is absent. */
  without(key: string): PersistentMap<V> {
    if (!this.has(key)) return this;
    const root = remove(this.#root, 0, { hash: hashOf(key), key });
    if (root === null) return PersistentMap.#empty;
    return new PersistentMap("children" in root ? root : put(NOTHING, 0, root), this.size - 1);
  }

  *entries(): MapIterator<[string, V]> {
    for (const [key, value] of itemsOf(this.#root)) yield [key, value];
  }

  *keys(): MapIterator<string> {
    for (const [key] of itemsOf(this.#root)) yield key;
  }

  *values(): MapIterator<V> {
    for (const [, value] of itemsOf(this.#root)) yield value;
  }

  [Symbol.iterator](): MapIterator<[string, V]> {
    return this.entries();
  }

  forEach(callback: (value: V, key: string, map: ReadonlyMap<string, V>) => void): void {
    for (const [key, value] of itemsOf(this.#root)) callback(value, key, this);
  }

  /** Lists added, removed and changed entries. Takes time proportional to their number if the maps share structure. */
  static changesBetween<V extends {}>(before: PersistentMap<V>, after: PersistentMap<V>): MapChange<V>[] {
    const changes: MapChange<V>[] = [];
    compare({ before: before.#root, after: after.#root }, 0, changes);
    return changes;
  }
}

/** The index of a slot among the children. */
function indexOf(slots: number, bit: number): number {
  return bitCount(slots & (bit - 1));
}

function bitOf(hash: number, shift: number): number {
  return 1 << ((hash >>> shift) & MASK);
}

/** Population count (Warren, "Hacker's Delight", 5-1). */
function bitCount(bits: number): number {
  const pairs = bits - ((bits >>> 1) & 0x55555555);
  const fours = (pairs & 0x33333333) + ((pairs >>> 2) & 0x33333333);
  return Math.imul((fours + (fours >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
}

function childOf<V>({ slots, children }: Branch<V>, bit: number): Tree<V> | undefined {
  return (slots & bit) === 0 ? undefined : children[indexOf(slots, bit)];
}

function find<V>(root: Tree<V> | undefined, rootShift: number, { hash, key }: Sought): V | undefined {
  let tree = root;
  for (let shift = rootShift; tree !== undefined && "children" in tree; shift += BITS) {
    tree = childOf(tree, bitOf(hash, shift));
  }
  if (tree?.hash !== hash) return undefined;
  return tree.items.find(([candidate]) => candidate === key)?.[1];
}

/** If a leaf with this hash already exists, the new one must have a single item. */
function put<V>(branch: Branch<V>, shift: number, leaf: Leaf<V>): Branch<V> {
  const { slots, children } = branch;
  const bit = bitOf(leaf.hash, shift);
  const index = indexOf(slots, bit);
  const child = childOf(branch, bit);
  if (child === undefined) return { slots: slots | bit, children: children.toSpliced(index, 0, leaf) };
  if ("children" in child) return { slots, children: children.with(index, put(child, shift + BITS, leaf)) };
  if (child.hash === leaf.hash) return { slots, children: children.with(index, joined(child, leaf)) };
  // The hashes differ at a deeper level.
  const both = put(put<V>(NOTHING, shift + BITS, child), shift + BITS, leaf);
  return { slots, children: children.with(index, both) };
}

function joined<V>(leaf: Leaf<V>, { items: [item] }: Leaf<V>): Leaf<V> {
  const others = leaf.items.filter(([key]) => key !== item![0]);
  return { hash: leaf.hash, items: [...others, item!].sort(([one], [other]) => (one < other ? -1 : 1)) };
}

/** Removes a key that is present; returns null if the tree becomes empty. */
function remove<V>(tree: Tree<V>, shift: number, sought: Sought): Tree<V> | null {
  if ("items" in tree) {
    const items = tree.items.filter(([key]) => key !== sought.key);
    return items.length === 0 ? null : { hash: tree.hash, items };
  }
  const { slots, children } = tree;
  const bit = bitOf(sought.hash, shift);
  const index = indexOf(slots, bit);
  const child = remove(children[index]!, shift + BITS, sought);
  const left = child === null ? children.toSpliced(index, 1) : children.with(index, child);
  if (left.length === 0) return null;
  // Collapse the branch, so that the shape is independent of history.
  if (left.length === 1 && "items" in left[0]!) return left[0];
  return { slots: child === null ? slots & ~bit : slots, children: left };
}

/** Collects into an array, because nested generators are several times slower. */
function itemsOf<V>(tree: Tree<V>, found: Item<V>[] = []): readonly Item<V>[] {
  if ("items" in tree) found.push(...tree.items);
  else for (const child of tree.children) itemsOf(child, found);
  return found;
}

interface TreePair<V> {
  readonly before: Tree<V> | undefined;
  readonly after: Tree<V> | undefined;
}

function compare<V>({ before, after }: TreePair<V>, shift: number, changes: MapChange<V>[]): void {
  if (before === after) return;
  if (before !== undefined && after !== undefined && "children" in before && "children" in after) {
    for (let slot = 0; slot <= MASK; slot++) {
      const bit = 1 << slot;
      compare({ before: childOf(before, bit), after: childOf(after, bit) }, shift + BITS, changes);
    }
    return;
  }
  // One side has at most a single leaf here.
  for (const [key, value] of before === undefined ? [] : itemsOf(before)) {
    const later = find(after, shift, { hash: hashOf(key), key });
    if (later !== value) changes.push({ before: value, after: later });
  }
  for (const [key, value] of after === undefined ? [] : itemsOf(after)) {
    if (find(before, shift, { hash: hashOf(key), key }) === undefined)
      changes.push({ before: undefined, after: value });
  }
}

/** FNV-1a with the MurmurHash3 finalizer, so that keys that differ in their last character differ in all bits. */
function hashOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < key.length; at++) hash = Math.imul(hash ^ key.charCodeAt(at), 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}
