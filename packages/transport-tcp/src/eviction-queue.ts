/**
 * Decides which connection to close when there are too many: the oldest one of the remote address that has the most.
 * A host that floods a port therefore displaces only its own connections. Operations take amortized constant time.
 */
export class EvictionQueue<Item> {
  readonly #addresses = new Map<Item, string>();
  /** The items of each address, oldest first. */
  readonly #items = new Map<string, Set<Item>>();
  /** The addresses that have a given number of items. No set is empty. */
  readonly #addressesByCount = new Map<number, Set<string>>();
  #countMax = 0;

  get size(): number {
    return this.#addresses.size;
  }

  /** The item to evict next, or undefined if the queue is empty. */
  get next(): Item | undefined {
    const [address] = this.#addressesByCount.get(this.#countMax) ?? [];
    return address === undefined ? undefined : this.oldestFrom(address);
  }

  /** The largest number of items that one address has. */
  get countMax(): number {
    return this.#countMax;
  }

  countFrom(address: string): number {
    return this.#items.get(address)?.size ?? 0;
  }

  oldestFrom(address: string): Item | undefined {
    const [oldest] = this.#items.get(address) ?? [];
    return oldest;
  }

  /** Adds an item that is not in the queue yet. */
  add(item: Item, address: string): void {
    this.#addresses.set(item, address);
    addTo(this.#items, address, item);
    const count = this.countFrom(address);
    deleteFrom(this.#addressesByCount, count - 1, address);
    addTo(this.#addressesByCount, count, address);
    this.#countMax = Math.max(this.#countMax, count);
  }

  /** Removes an item, and returns whether it was in the queue. */
  delete(item: Item): boolean {
    const address = this.#addresses.get(item);
    if (address === undefined) return false;
    this.#addresses.delete(item);
    deleteFrom(this.#items, address, item);
    const count = this.countFrom(address);
    deleteFrom(this.#addressesByCount, count + 1, address);
    if (count > 0) addTo(this.#addressesByCount, count, address);
    if (!this.#addressesByCount.has(this.#countMax)) this.#countMax = count;
    return true;
  }
}

function addTo<Key, Value>(sets: Map<Key, Set<Value>>, key: Key, value: Value): void {
  sets.getOrInsertComputed(key, () => new Set()).add(value);
}

function deleteFrom<Key, Value>(sets: Map<Key, Set<Value>>, key: Key, value: Value): void {
  const set = sets.get(key);
  if (set?.delete(value) && set.size === 0) sets.delete(key);
}
