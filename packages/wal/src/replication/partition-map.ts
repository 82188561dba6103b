import type { PartitionKey } from "./message.ts";

/** A map keyed by partition that allocates nothing per lookup. Iterates topic by topic. */
export class PartitionMap<Value> {
  #topics = new Map<string, Map<number, Value>>();
  #size = 0;
  /** Cached values. Null after a change. */
  #list: readonly Value[] | null = null;

  get size(): number {
    return this.#size;
  }

  get(key: PartitionKey): Value | undefined {
    return this.#topics.get(key.topicId)?.get(key.partition);
  }

  has(key: PartitionKey): boolean {
    return this.get(key) !== undefined;
  }

  set(key: PartitionKey, value: Value): void {
    const partitions = this.#topics.getOrInsertComputed(key.topicId, () => new Map());
    if (!partitions.has(key.partition)) this.#size += 1;
    this.#list = null;
    partitions.set(key.partition, value);
  }

  delete(key: PartitionKey): boolean {
    const partitions = this.#topics.get(key.topicId);
    if (partitions === undefined || !partitions.delete(key.partition)) return false;
    this.#size -= 1;
    this.#list = null;
    if (partitions.size === 0) this.#topics.delete(key.topicId);
    return true;
  }

  clear(): void {
    // The old table of a cleared, long-lived map would keep its values alive until the next full collection.
    this.#topics = new Map();
    this.#size = 0;
    this.#list = null;
  }

  /** Returns all values. The array is cached until the map changes, so repeated calls are free. */
  list(): readonly Value[] {
    this.#list ??= [...this.values()];
    return this.#list;
  }

  *values(): IterableIterator<Value> {
    for (const partitions of this.#topics.values()) yield* partitions.values();
  }
}
