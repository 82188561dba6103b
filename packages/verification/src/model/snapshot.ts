/**
 * A snapshot of a world that can be restored in place.
 *
 * It records the fields of every reachable object, including private ones (see the bundler's `openFields` option), and
 * writes them back into the same objects, so closures keep valid references. State that only a closure references is
 * not captured. The explorer periodically replays from scratch to verify that this loses nothing.
 */

import { MemoryPartitionLog } from "@chronik/broker/testing";
import { fieldsOf, nameInSource } from "./fields.ts";

/** Fields whose values are immutable. The field itself may be reassigned. */
const CONSTANTS = new Set([
  "options",
  "host",
  "network",
  "logger",
  "framing",
  "limits",
  "delays",
  "config",
  "init",
  "bounds",
  "decided",
  "proposed",
]);

type Fields = Record<string, unknown>;

export class Snapshot {
  readonly #seen = new Set<object>();
  readonly #objects: Fields[] = [];
  readonly #keys: (readonly string[])[] = [];
  readonly #values: unknown[][] = [];
  readonly #collections: (unknown[] | Set<unknown> | Map<unknown, unknown>)[] = [];
  readonly #contents: unknown[][] = [];

  constructor(root: object) {
    this.#visit(root);
  }

  restore(): void {
    for (let at = 0; at < this.#objects.length; at++) {
      const object = this.#objects[at]!;
      const keys = this.#keys[at]!;
      const values = this.#values[at]!;
      for (let index = 0; index < keys.length; index++) {
        const key = keys[index]!;
        if (object[key] !== values[index]) object[key] = values[index];
      }
    }
    for (let at = 0; at < this.#collections.length; at++) refill(this.#collections[at]!, this.#contents[at]!);
  }

  #visit(value: unknown): void {
    if (typeof value !== "object" || value === null || this.#seen.has(value)) return;
    // Metadata images and byte arrays are immutable.
    if ("appliedIndex" in value || value instanceof Uint8Array) return;
    this.#seen.add(value);
    if (Array.isArray(value) || value instanceof Set || value instanceof Map) this.#note(value);
    else this.#noteFields(value as Fields);
  }

  #note(collection: unknown[] | Set<unknown> | Map<unknown, unknown>): void {
    const contents: unknown[] = [];
    if (collection instanceof Map) for (const [key, value] of collection) contents.push(key, value);
    else for (const item of collection) contents.push(item);
    this.#collections.push(collection);
    this.#contents.push(contents);
    for (const item of contents) this.#visit(item);
  }

  #noteFields(object: Fields): void {
    const keys = fieldsOf(object);
    const values = keys.map((key) => object[key]);
    this.#objects.push(object);
    this.#keys.push(keys);
    this.#values.push(values);
    // Its fields are replaced, never mutated.
    if (object instanceof MemoryPartitionLog) return;
    for (let at = 0; at < keys.length; at++) if (!isConstant(keys[at]!)) this.#visit(values[at]);
  }
}

const constants = new Map<string, boolean>();

function isConstant(field: string): boolean {
  let known = constants.get(field);
  if (known === undefined) {
    known = CONSTANTS.has(nameInSource(field));
    constants.set(field, known);
  }
  return known;
}

function refill(collection: unknown[] | Set<unknown> | Map<unknown, unknown>, contents: readonly unknown[]): void {
  if (Array.isArray(collection)) {
    collection.length = 0;
    for (const item of contents) collection.push(item);
  } else if (collection instanceof Set) {
    collection.clear();
    for (const item of contents) collection.add(item);
  } else {
    collection.clear();
    for (let at = 0; at < contents.length; at += 2) collection.set(contents[at], contents[at + 1]);
  }
}
