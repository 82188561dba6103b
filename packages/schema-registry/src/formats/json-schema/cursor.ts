import { InvalidSchemaError } from "../format.ts";
import { isArray, isObject, type Json, type JsonDocument, JsonNumber } from "../json-text.ts";
import { abbreviate, appendPointer, quote } from "./values.ts";

export type Draft = 4 | 6 | 7 | 2019 | 2020;

/** The text of one schema: the one being parsed, or one that it references. */
export interface Document {
  readonly json: JsonDocument;
  /** The scopes that start in this document, at an object with `$id` or `$schema`. */
  readonly scopes: Map<Json, Scope>;
  /** What a `$ref` in this document can name: by URI, by URI with an anchor, and by the name of a reference. */
  readonly targets: Map<string, Cursor>;
}

export interface Scope {
  readonly document: Document;
  readonly draft: Draft;
  readonly base: string;
  /** Whether `$schema` is the URI without a version, which once meant draft 4. */
  readonly isUnversioned?: boolean;
}

/**
 * A value in a document, with what an error message needs to locate it. If the value has the wrong type, the typed
 * accessors throw if the cursor is strict, and otherwise return `undefined`.
 */
export class Cursor {
  readonly value: Json;
  /** A JSON Pointer such as `#/properties/name`, preceded by the reference's name in a referenced schema. */
  readonly path: string;
  /** Whether a malformed keyword is an error. Otherwise it is ignored. */
  readonly isStrict: boolean;
  readonly #outer: Scope;
  readonly #parent: object | undefined;
  readonly #key: string | number | undefined;

  constructor(value: Json, path: string, outer: Scope, isStrict: boolean, parent?: object, key?: string | number) {
    this.value = value;
    this.path = path;
    this.isStrict = isStrict;
    this.#outer = outer;
    this.#parent = parent;
    this.#key = key;
  }

  get scope(): Scope {
    return this.#outer.document.scopes.get(this.value) ?? this.#outer;
  }

  /** Returns a member or an item, if it exists. */
  get(key: string | number): Cursor | undefined {
    const { value } = this;
    if (!isObject(value) && !isArray(value)) return undefined;
    const index = isArray(value) ? Number(key) : key;
    const child = isArray(value) ? value[index as number] : value.get(key as string);
    if (child === undefined) return undefined;
    return new Cursor(
      child,
      appendPointer(this.path, abbreviate(String(key))),
      this.scope,
      this.isStrict,
      value,
      index,
    );
  }

  /** Returns a cursor at the same value that ignores what is malformed. */
  lenient(): Cursor {
    return new Cursor(this.value, this.path, this.#outer, false, this.#parent, this.#key);
  }

  has(key: string): boolean {
    return isObject(this.value) && this.value.has(key);
  }

  /** @throws InvalidSchemaError if the cursor is strict. */
  reject(problem: string): undefined {
    if (!this.isStrict) return undefined;
    const position = this.#outer.document.json.positionOf(this.#parent ?? (this.value as object), this.#key);
    throw new InvalidSchemaError(`${this.path} at ${position}: ${problem}`);
  }

  expected(what: string): undefined {
    return this.isStrict ? this.reject(`expected ${what}, but found ${quote(this.value)}`) : undefined;
  }

  string(): string | undefined {
    return typeof this.value === "string" ? this.value : this.expected("a string");
  }

  boolean(): boolean | undefined {
    return typeof this.value === "boolean" ? this.value : this.expected("true or false");
  }

  number(): JsonNumber | undefined {
    return this.value instanceof JsonNumber ? this.value : this.expected("a number");
  }

  /** Converts each item of an array. */
  items<T>(convert: (item: Cursor) => T): T[] | undefined {
    return isArray(this.value) ? this.value.map((_, index) => convert(this.get(index)!)) : this.expected("an array");
  }

  /** Converts each member of an object. */
  members<T>(convert: (member: Cursor, name: string) => T): Map<string, T> | undefined {
    if (!isObject(this.value)) return this.expected("an object");
    const members = new Map<string, T>();
    for (const name of this.value.keys()) members.set(name, convert(this.get(name)!, name));
    return members;
  }

  /** Returns the strings in an array. */
  names(): Set<string> | undefined {
    const names = this.items((name) => name.string());
    return names && new Set(names.filter((name) => name !== undefined));
  }
}
