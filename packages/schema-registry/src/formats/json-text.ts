/** JSON that keeps the order of members and the digits of numbers, both of which `JSON.parse` changes. */
import { InvalidSchemaError } from "./format.ts";
import { LIMITS } from "./limits.ts";

/** A number as it was written. */
export class JsonNumber {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

export type JsonObject = ReadonlyMap<string, Json>;
export type Json = null | boolean | string | JsonNumber | readonly Json[] | JsonObject;

export interface JsonDocument {
  readonly value: Json;
  /** The number of objects and arrays. */
  readonly containerCount: number;
  /** The names that an object has more than once. */
  readonly repeatedNames: ReadonlySet<string>;
  /**
   * Returns "line 3, column 7" for an object or array of this document, or for its member or element `key`. It scans
   * the text, so call it only to report an error.
   */
  positionOf(parent: object, key?: string | number): string;
}

export function isObject(value: Json | undefined): value is JsonObject {
  return value instanceof Map;
}

export function isArray(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

type FailureClass = new (message: string) => Error;

/**
 * Parses strict JSON. Of members with the same name, the last one counts.
 *
 * @param Failure The class of the error to throw, whose message includes the position.
 * @param isLenient Whether to ignore text after the value, and to read `NaN` and `Infinity` as strings.
 * @param maxContainers Maximum number of objects and arrays. By default, that of a new schema applies if `Failure` is
 * `InvalidSchemaError`.
 */
export function parseJson(
  text: string,
  Failure: FailureClass,
  isLenient = false,
  maxContainers: number = Failure === InvalidSchemaError ? LIMITS.containers : Number.POSITIVE_INFINITY,
): JsonDocument {
  const reader = new Reader(text, Failure, isLenient, maxContainers, 0);
  const value = reader.readValue(0);
  if (!isLenient) reader.expectEnd();
  return {
    value,
    containerCount: reader.containerCount,
    repeatedNames: reader.repeatedNames,
    positionOf(parent, key) {
      const start = reader.startOf(parent);
      if (start === undefined) return describePosition(text, 0);
      return describePosition(
        text,
        new Reader(text, Failure, isLenient, maxContainers, start).findMember(key) ?? start,
      );
    },
  };
}

/** Prints JSON without white space. */
export function printJson(value: Json): string {
  if (value instanceof JsonNumber) return value.text;
  if (isArray(value)) return `[${value.map(printJson).join(",")}]`;
  if (!isObject(value)) return JSON.stringify(value);
  return `{${Array.from(value, ([name, member]) => `${JSON.stringify(name)}:${printJson(member)}`).join(",")}}`;
}

const NUMBER = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?/y;
const LITERAL = /true|false|null/y;
const NON_FINITE = /NaN|[+-]?Infinity|[+-]INF/y;
const ESCAPE = /\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/y;

/** Builds values directly. A syntax tree with positions would take about 500 times the memory of a dense text. */
class Reader {
  readonly repeatedNames = new Set<string>();
  readonly #text: string;
  readonly #Failure: FailureClass;
  readonly #isLenient: boolean;
  readonly #maxContainers: number;
  /** The objects and arrays that were read, and the offset at which each starts. */
  readonly #containers: object[] = [];
  readonly #starts: number[] = [];
  #offset: number;

  constructor(text: string, Failure: FailureClass, isLenient: boolean, maxContainers: number, offset: number) {
    this.#text = text;
    this.#Failure = Failure;
    this.#isLenient = isLenient;
    this.#maxContainers = maxContainers;
    this.#offset = offset;
  }

  get containerCount(): number {
    return this.#containers.length;
  }

  readValue(depth: number): Json {
    const first = this.#peek();
    if (depth > LIMITS.depth) this.#fail(`JSON is nested more than ${LIMITS.depth} levels deep`);
    if (first === '"') return this.#readString();
    if (first === "{" || first === "[") return this.#readContainer(depth);
    const number = this.#match(NUMBER);
    if (number !== undefined) return new JsonNumber(number);
    const literal = this.#match(LITERAL);
    if (literal !== undefined) return literal === "null" ? null : literal === "true";
    const word = this.#isLenient ? this.#match(NON_FINITE) : undefined;
    return word?.replace("+", "").replace("INF", "Infinity") ?? this.#expected("a value");
  }

  expectEnd(): void {
    if (this.#peek() !== undefined) this.#expected("the end of the text");
  }

  startOf(container: object): number | undefined {
    return this.#starts[this.#containers.indexOf(container)];
  }

  /** Returns the offset of a member or element of the container at the current offset. */
  findMember(wanted: string | number | undefined): number | undefined {
    let found: number | undefined;
    this.#forEachMember((key) => {
      this.#peek();
      if (key === wanted) found = this.#offset;
      this.readValue(0);
    });
    return found;
  }

  #readContainer(depth: number): Json {
    const start = this.#offset;
    let container: JsonObject | Json[];
    if (this.#text[start] === "{") {
      const members = new Map<string, Json>();
      this.#forEachMember((name) => {
        if (members.has(name as string)) this.repeatedNames.add(name as string);
        members.set(name as string, this.readValue(depth + 1));
      });
      container = members;
    } else {
      const elements: Json[] = [];
      this.#forEachMember(() => elements.push(this.readValue(depth + 1)));
      // The copy has no spare capacity, which is 16 elements after the first push.
      container = elements.slice();
    }
    this.#starts.push(start);
    if (this.#containers.push(container) > this.#maxContainers) {
      this.#fail(`the schema has more than ${this.#maxContainers} objects and arrays`);
    }
    return container;
  }

  /** Reads the punctuation and names of a container. `readMember` must read one value. */
  #forEachMember(readMember: (key: string | number) => void): void {
    const close = this.#text[this.#offset++] === "{" ? "}" : "]";
    if (this.#skip(close)) return;
    let index = 0;
    do readMember(close === "}" ? this.#readName() : index++);
    while (this.#skip(","));
    if (!this.#skip(close)) this.#expected(`"," or "${close}"`);
  }

  #readName(): string {
    const name = this.#peek() === '"' ? this.#readString() : this.#expected("a name in double quotes");
    return this.#skip(":") ? name : this.#expected('":"');
  }

  #readString(): string {
    const start = this.#offset++;
    let hasEscapes = false;
    for (let code = this.#text.charCodeAt(this.#offset); code !== 0x22; code = this.#text.charCodeAt(this.#offset)) {
      if (code === 0x5c) {
        if (this.#match(ESCAPE) === undefined) this.#expected("a valid escape sequence");
        hasEscapes = true;
      } else if (code >= 0x20) this.#offset++;
      else this.#expected("the end of the string");
    }
    const end = this.#offset++;
    return hasEscapes ? JSON.parse(this.#text.slice(start, end + 1)) : this.#text.slice(start + 1, end);
  }

  /** Skips white space and returns the next character. */
  #peek(): string | undefined {
    let next = this.#text[this.#offset];
    while (next === " " || next === "\n" || next === "\r" || next === "\t") next = this.#text[++this.#offset];
    return next;
  }

  #skip(character: string): boolean {
    const isNext = this.#peek() === character;
    if (isNext) this.#offset++;
    return isNext;
  }

  #match(token: RegExp): string | undefined {
    const start = this.#offset;
    token.lastIndex = start;
    if (!token.test(this.#text)) return undefined;
    this.#offset = token.lastIndex;
    return this.#text.slice(start, this.#offset);
  }

  #expected(what: string): never {
    const next = this.#text[this.#offset];
    const found = next === undefined ? "the end of the text" : JSON.stringify(next);
    const position = describePosition(this.#text, this.#offset);
    throw new this.#Failure(`invalid JSON at ${position}: expected ${what}, but found ${found}`);
  }

  #fail(problem: string): never {
    throw new this.#Failure(`${problem} at ${describePosition(this.#text, this.#offset)}`);
  }
}

function describePosition(text: string, offset: number): string {
  let line = 1;
  let lineStart = 0;
  for (let index = 0; index < offset; index++) {
    if (text[index] === "\n" || (text[index] === "\r" && text[index + 1] !== "\n")) {
      line++;
      lineStart = index + 1;
    }
  }
  return `line ${line}, column ${offset - lineStart + 1}`;
}
