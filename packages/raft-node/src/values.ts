/**
 * The encoding of commands, results and snapshot records. It is part of the stored format.
 *
 * Bytes stay bytes, and `undefined` is the empty string. A value that JSON preserves is its JSON text. Any other value
 * is "~" and a JSON text in which every array starts with a tag (see `wrap`).
 */
import { types } from "node:util";

export type Encoded = string | Uint8Array;

const DEPTH_MAX = 100;
/** What each element costs in the budget of {@link encodeSmallValue}. */
const ELEMENT_BYTES = 16;
/** Size of the length that precedes a value in a batch or a snapshot. */
export const PREFIX_BYTES = 4;

/**
 * Encodes a value. Bytes are returned without a copy.
 *
 * @param what Names the value in the error.
 * @throws TypeError if the value could not be decoded as it is.
 */
export function encodeValue(value: unknown, what: string): Encoded {
  const survey = new Survey(Number.POSITIVE_INFINITY);
  if (survey.visit(value, 0)) return encodeSurveyed(value, survey);
  throw new TypeError(
    `${what} contains ${survey.problem}; use JSON values, Uint8Array, Buffer, Date, Map, Set and BigInt`,
  );
}

/** Encodes a copy of a value. Returns null if it cannot be encoded in about `bytesMax`, without visiting all of it. */
export function encodeSmallValue(value: unknown, bytesMax: number): Encoded | null {
  const survey = new Survey(bytesMax);
  if (!survey.visit(value, 0)) return null;
  // Not a Buffer, which would keep a whole slab of Node.js's pool alive.
  return types.isUint8Array(value) ? new Uint8Array(value) : encodeSurveyed(value, survey);
}

/** Decodes a value. Bytes become a new Buffer. */
export function decodeValue(encoded: Encoded): unknown {
  if (typeof encoded !== "string") return Buffer.from(encoded);
  if (encoded === "") return undefined;
  return encoded[0] === "~" ? unwrap(JSON.parse(encoded.slice(1))) : JSON.parse(encoded);
}

/** Returns the size of a value with its prefix. */
export function framedBytes(encoded: Encoded): number {
  return PREFIX_BYTES + (typeof encoded === "string" ? Buffer.byteLength(encoded) : encoded.length);
}

/** Writes a value after its prefix: twice its length, plus one for bytes. Returns the position after it. */
export function writeFramed(target: Buffer, position: number, encoded: Encoded): number {
  const start = position + PREFIX_BYTES;
  const isText = typeof encoded === "string";
  if (!isText) target.set(encoded, start);
  const length = isText ? target.write(encoded, start) : encoded.length;
  target.writeUInt32BE(length * 2 + (isText ? 0 : 1), position);
  return start + length;
}

/** Returns the position after the value whose prefix is at `position`. */
export function framedEnd(source: Buffer, position: number): number {
  return position + PREFIX_BYTES + (source.readUInt32BE(position) >>> 1);
}

/** Reads the value whose prefix is at `position`. Bytes are a view of `source`. */
export function readFramed(source: Buffer, position: number): Encoded {
  const start = position + PREFIX_BYTES;
  const end = framedEnd(source, position);
  return source[start - 1]! & 1 ? source.subarray(start, end) : source.toString("utf8", start, end);
}

function encodeSurveyed(value: unknown, { isJson }: Survey): Encoded {
  if (types.isUint8Array(value)) return value;
  if (value === undefined) return "";
  return isJson ? JSON.stringify(value) : `~${JSON.stringify(wrap(value))}`;
}

/** Finds out whether a value can be encoded, and whether JSON alone preserves it. */
class Survey {
  isJson = true;
  problem = "too much data";
  #bytesLeft: number;

  constructor(bytesMax: number) {
    this.#bytesLeft = bytesMax;
  }

  visit(value: unknown, depth: number): boolean {
    if (typeof value === "object" && value !== null) {
      return depth < DEPTH_MAX ? this.#visitObject(value, depth + 1) : this.#fail("a circular or too deep structure");
    }
    if (typeof value === "function" || typeof value === "symbol") return this.#fail(`a ${typeof value}`);
    if (typeof value === "bigint" || value === undefined || isSpecialNumber(value)) this.isJson = false;
    return this.#spend(typeof value === "string" ? value.length : 0);
  }

  #visitObject(value: object, depth: number): boolean {
    const ancestors = countAncestors(value);
    if (ancestors === 2 && Array.isArray(value)) return this.#visitAll(value, value.length, depth);
    if (ancestors !== 1) this.isJson = false;
    if (ancestors <= 1) {
      for (const key in value) {
        if (!this.#spend(key.length + ELEMENT_BYTES) || !this.visit(value[key as never], depth)) return false;
      }
      return true;
    }
    if (types.isUint8Array(value)) return this.#spend(value.length);
    // An instance of a subclass would come back without its methods.
    if (ancestors === 2 && (types.isMap(value) || types.isSet(value))) return this.#visitAll(value, value.size, depth);
    if (ancestors === 2 && types.isDate(value)) return true;
    return this.#fail(`an instance of ${value.constructor?.name || "a class"}`);
  }

  #visitAll(elements: Iterable<unknown>, count: number, depth: number): boolean {
    if (!this.#spend(count * ELEMENT_BYTES)) return false;
    for (const element of elements) if (!this.visit(element, depth)) return false;
    return true;
  }

  #spend(bytes: number): boolean {
    this.#bytesLeft -= bytes;
    return this.#bytesLeft >= 0;
  }

  #fail(problem: string): false {
    this.problem = problem;
    return false;
  }
}

/** Returns 1 for a plain object and 2 for a built-in class, also in another realm, such as Jest's. Counts up to 3. */
function countAncestors(value: object): number {
  let count = 0;
  for (let next = Object.getPrototypeOf(value); next !== null && count < 3; next = Object.getPrototypeOf(next)) count++;
  return count;
}

function isSpecialNumber(value: unknown): boolean {
  return typeof value === "number" && (!Number.isFinite(value) || Object.is(value, -0));
}

function wrap(value: unknown): unknown {
  if (value === undefined) return ["undefined"];
  if (typeof value === "bigint") return ["bigint", String(value)];
  if (isSpecialNumber(value)) return ["number", value === 0 ? "-0" : String(value)];
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return ["array", Array.from(value, wrap)];
  if (types.isUint8Array(value)) {
    return ["bytes", value.toBase64()];
  }
  if (types.isDate(value)) return ["date", String(value.getTime())];
  if (types.isMap(value)) return ["map", Array.from(value, (entry) => entry.map(wrap))];
  if (types.isSet(value)) return ["set", Array.from(value, wrap)];
  const members = Object.fromEntries(Object.entries(value).map(([key, member]) => [key, wrap(member)]));
  return Object.getPrototypeOf(value) === null ? ["dictionary", members] : members;
}

function unwrap(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return UNWRAP[value[0] as keyof typeof UNWRAP](value[1] as never);
  return Object.fromEntries(Object.entries(value).map(([key, member]) => [key, unwrap(member)]));
}

const UNWRAP = {
  undefined: (): undefined => undefined,
  bigint: (text: string): bigint => BigInt(text),
  number: (text: string): number => Number(text),
  array: (elements: unknown[]): unknown[] => elements.map(unwrap),
  bytes: (text: string): Buffer => Buffer.from(text, "base64"),
  date: (text: string): Date => new Date(Number(text)),
  map: (entries: unknown[][]): unknown => new Map(entries.map(([key, value]) => [unwrap(key), unwrap(value)])),
  dictionary: (members: object): unknown => Object.setPrototypeOf(unwrap(members), null),
  set: (elements: unknown[]): unknown => new Set(elements.map(unwrap)),
};
