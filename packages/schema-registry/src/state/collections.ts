/** Maps from a key to several values. Most keys have one value, which takes no collection of its own. */
import type { Version } from "./model.ts";

/** Keeps the values of a key in the order in which they were added. */
export class Index<K, V extends object | string> {
  readonly #values = new Map<K, V | Set<V>>();

  get(key: K): Iterable<V> {
    const values = this.#values.get(key);
    if (values instanceof Set) return values;
    return values === undefined ? [] : [values];
  }

  count(key: K): number {
    const values = this.#values.get(key);
    return values instanceof Set ? values.size : Number(values !== undefined);
  }

  add(key: K, value: V): void {
    const values = this.#values.get(key);
    if (values instanceof Set) values.add(value);
    else this.#values.set(key, values === undefined || values === value ? value : new Set([values, value]));
  }

  remove(key: K, value: V): void {
    const values = this.#values.get(key);
    if (values instanceof Set ? values.delete(value) && values.size === 0 : values === value) this.#values.delete(key);
  }
}

/** Versions by subject and number. */
export class VersionTable {
  /**
   * A subject that has lost its last version stays as null until half of the subjects have. V8 keeps a deleted entry
   * in its hash chain until the table is full, so deleting and adding one key repeatedly would take quadratic time.
   */
  #subjects = new Map<string, Version | Map<number, Version> | null>();
  #emptyCount = 0;

  *subjects(): Iterable<string> {
    for (const [subject, versions] of this.#subjects) if (versions !== null) yield subject;
  }

  has(subject: string): boolean {
    return Boolean(this.#subjects.get(subject));
  }

  get(subject: string, number: number): Version | undefined {
    const versions = this.#subjects.get(subject);
    if (versions instanceof Map) return versions.get(number);
    return versions?.version === number ? versions : undefined;
  }

  /** Returns a new array, in no particular order. */
  list(subject: string): Version[] {
    const versions = this.#subjects.get(subject);
    if (versions instanceof Map) return [...versions.values()];
    return versions ? [versions] : [];
  }

  add(stored: Version): void {
    const { subject, version } = stored;
    const versions = this.#subjects.get(subject);
    if (versions === null) this.#emptyCount--;
    if (versions instanceof Map) versions.set(version, stored);
    else if (versions) this.#subjects.set(subject, new Map([[versions.version, versions]]).set(version, stored));
    else this.#subjects.set(subject, stored);
  }

  /** The version must be in the table. */
  remove({ subject, version }: Version): void {
    const versions = this.#subjects.get(subject);
    if (versions instanceof Map && versions.size > 1) versions.delete(version);
    else this.#markEmpty(subject);
  }

  #markEmpty(subject: string): void {
    this.#subjects.set(subject, null);
    if (++this.#emptyCount * 2 < this.#subjects.size) return;
    this.#subjects = new Map([...this.#subjects].filter(([, versions]) => versions !== null));
    this.#emptyCount = 0;
  }
}
