/**
 * Converts JSON to Avro's binary encoding. A union value is either wrapped as in Avro's JSON encoding
 * (`{"string": "a"}`) or plain (`"a"`), if exactly one branch matches it.
 */
import { Buffer } from "node:buffer";
import { parseFloat32 } from "../float.ts";
import { type EncodeOptions, InvalidDataError } from "../format.ts";
import { isArray, isObject, type Json, JsonNumber, type JsonObject, parseJson } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import { fromReadable, type Mode } from "./logical/convert.ts";
import { logicalTypeOf } from "./logical/logical-type.ts";
import { type AvroType, abbreviate, describeType, type RecordType, typeName, type UnionType } from "./types.ts";
import { integerOf, MAX_OUTPUT, maxValues, NON_FINITE } from "./values.ts";

const LONE_SURROGATE = /\p{Cs}/u;
const NOT_UTF8 = "contains a lone surrogate, which UTF-8 cannot encode";

export function encode(type: AvroType, json: string, { logicalTypes = false }: EncodeOptions = {}): Uint8Array {
  return new Encoder(type, maxValues(json.length), logicalTypes).encode(parseJson(json, InvalidDataError).value);
}

/** Why a value does not match a type. It is returned rather than thrown, because unions try several types. */
interface Mismatch {
  readonly path: Path;
  readonly describe: () => string;
  /** Whether the value has the right JSON type, so that this reason says more than a list of the union's branches. */
  readonly isSpecific?: boolean;
}

interface Path {
  readonly parent?: Path;
  readonly key?: string | number;
  readonly depth: number;
  /** Whether the value is part of a field's default, in which a union value is plain and takes the first match. */
  readonly inDefault: boolean;
}

class Encoder {
  readonly #root: AvroType;
  readonly #logicalTypes: Mode;
  #bytes = Buffer.alloc(256);
  #length = 0;
  #valuesLeft: number;
  #bytesLeft = MAX_OUTPUT;

  constructor(root: AvroType, values: number, logicalTypes: Mode) {
    this.#root = root;
    this.#logicalTypes = logicalTypes;
    this.#valuesLeft = values;
  }

  encode(value: Json): Uint8Array {
    const mismatch = this.#value(this.#root, value, { depth: 0, inDefault: false });
    if (mismatch) throw errorAt(mismatch.path, mismatch.describe());
    return new Uint8Array(this.#bytes.subarray(0, this.#length));
  }

  #value(type: AvroType, value: Json, path: Path): Mismatch | undefined {
    if (path.depth > LIMITS.depth) throw errorAt(path, `the value is nested more than ${LIMITS.depth} levels deep`);
    this.#count(path);
    if (type.kind === "union") return this.#union(type, value, path);
    if (type.kind === "record" && isObject(value)) return this.#record(type, value, path);
    if (type.kind === "array" && isArray(value)) return this.#block(type.element, value.length, value.entries(), path);
    if (type.kind === "map" && isObject(value)) return this.#block(type.element, value.size, value, path);
    const converted = this.#convert(type, value, path);
    if (typeof converted === "object" && "problem" in converted) return invalid(value, converted.problem, path);
    const loss = path.inDefault ? undefined : findLoss(type, value);
    if (loss !== undefined) return invalid(value, loss, path);
    return this.#scalar(type, converted ?? value, type === this.#root) ? undefined : unexpected(type, value, path);
  }

  /** A default is always written as its underlying type. */
  #convert(type: AvroType, value: Json, path: Path): ReturnType<typeof fromReadable> {
    return path.inDefault ? undefined : fromReadable(type, value, this.#logicalTypes);
  }

  #record(type: RecordType, value: JsonObject, path: Path): Mismatch | undefined {
    for (const name of path.inDefault ? [] : value.keys()) {
      this.#count(path);
      if (!type.fields.has(name))
        return { path: child(path, name), describe: () => `not a field of ${describeType(type)}` };
    }
    for (const field of type.fields.values()) {
      const given = value.get(field.name);
      const member = given === undefined ? field.default : given;
      if (member === undefined) {
        return { path: child(path, field.name), describe: () => "the field is missing and has no default" };
      }
      const mismatch = this.#value(field.type, member, child(path, field.name, path.inDefault || given === undefined));
      if (mismatch) return mismatch;
    }
    return undefined;
  }

  #block(type: AvroType, count: number, entries: Iterable<[string | number, Json]>, path: Path): Mismatch | undefined {
    if (count > 0) this.#integer(count);
    for (const [key, item] of entries) {
      if (typeof key === "string") {
        if (LONE_SURROGATE.test(key) && !path.inDefault) return invalid(key, NOT_UTF8, child(path, key));
        this.#string(key, "utf8");
      }
      const mismatch = this.#value(type, item, child(path, key));
      if (mismatch) return mismatch;
    }
    this.#integer(0);
    return undefined;
  }

  #union(type: UnionType, value: Json, path: Path): Mismatch | undefined {
    if (!path.inDefault && isObject(value) && value.size === 1) {
      const [name, wrapped] = [...value][0]!;
      const index = type.indexes.get(name);
      if (index !== undefined) return this.#branch(type, index, wrapped, path);
    }
    const nested: Mismatch[] = [];
    const converts = (branch: AvroType): boolean =>
      this.#logicalTypes !== true && this.#convert(branch, value, path) !== undefined;
    // Unless logical types were asked for, a branch that takes the value as it is has precedence over a conversion.
    if (this.#oneOf(type, (branch) => !converts(branch), value, path, nested)) return undefined;
    if (this.#oneOf(type, converts, value, path, nested)) return undefined;
    // If only one branch has the shape of the value, its mismatch is the more precise one.
    return nested.length === 1 ? nested[0] : unexpected(type, value, path);
  }

  /** Writes the one candidate that matches and returns true. Adds the precise mismatches to `nested`. */
  #oneOf(
    type: UnionType,
    isCandidate: (branch: AvroType) => boolean,
    value: Json,
    path: Path,
    nested: Mismatch[],
  ): boolean {
    let match: AvroType | undefined;
    for (const [index, branch] of type.branches.entries()) {
      if (!isCandidate(branch)) {
        this.#count(path);
        continue;
      }
      const end = this.#length;
      const mismatch = this.#branch(type, index, value, path);
      if (mismatch) {
        this.#length = end;
        if (mismatch.path !== path || mismatch.isSpecific) nested.push(mismatch);
      } else if (match) {
        const [first, second] = [match, branch].map((candidate) => abbreviate(typeName(candidate)));
        throw errorAt(path, `the value matches both ${first} and ${second}; select one, as in {"${first}": ...}`);
      } else if (path.inDefault || value === null) return true;
      else match = branch;
    }
    return match !== undefined;
  }

  #branch(type: UnionType, index: number, value: Json, path: Path): Mismatch | undefined {
    this.#integer(index);
    return this.#value(type.branches[index]!, value, path);
  }

  /** Writes a value and returns true, or returns false if it does not match. */
  /** @param isRoot Whether the value is the whole payload. Confluent writes such bytes without a length. */
  #scalar(type: AvroType, value: Json, isRoot: boolean): boolean {
    switch (type.kind) {
      case "null":
        return value === null;
      case "boolean":
        if (typeof value !== "boolean") return false;
        this.#byte(Number(value));
        return true;
      case "int":
      case "long":
      case "enum": {
        const integer = type.kind === "enum" ? type.indexes.get(value as string) : integerOf(value, type.kind);
        if (integer === undefined) return false;
        this.#integer(integer);
        return true;
      }
      case "float":
      case "double": {
        if (!(value instanceof JsonNumber) && !NON_FINITE.has(value)) return false;
        const text = value instanceof JsonNumber ? value.text : String(value);
        const offset = this.#reserve(type.kind === "float" ? 4 : 8);
        if (type.kind === "float") this.#bytes.writeFloatLE(parseFloat32(text), offset);
        else this.#bytes.writeDoubleLE(Number(text), offset);
        return true;
      }
      case "string":
        if (typeof value !== "string") return false;
        this.#string(value, "utf8");
        return true;
      case "bytes":
      case "fixed":
        if (typeof value !== "string" || (type.kind === "fixed" && value.length !== type.size)) return false;
        if (/[\u0100-\uffff]/.test(value)) return false;
        this.#string(value, "latin1", type.kind === "bytes" && !isRoot);
        return true;
      default:
        return false;
    }
  }

  #string(text: string, encoding: "utf8" | "latin1", withLength = true): void {
    const length = Buffer.byteLength(text, encoding);
    if (withLength) this.#integer(length);
    const offset = this.#reserve(length);
    this.#bytes.write(text, offset, length, encoding);
  }

  /** Writes a variable-length zigzag integer. */
  #integer(value: number | bigint): void {
    let rest = (BigInt(value) << 1n) ^ (BigInt(value) >> 63n);
    for (; rest > 0x7fn; rest >>= 7n) this.#byte(Number(rest & 0x7fn) | 0x80);
    this.#byte(Number(rest));
  }

  #byte(byte: number): void {
    const offset = this.#reserve(1);
    this.#bytes[offset] = byte;
  }

  /** Appends space, which may replace the buffer, and returns its offset. */
  #reserve(length: number): number {
    this.#bytesLeft -= length;
    if (this.#bytesLeft < 0) throw new InvalidDataError(`the encoded value is larger than ${MAX_OUTPUT} bytes`);
    this.#length += length;
    if (this.#length > this.#bytes.length) this.#bytes = Buffer.concat([this.#bytes], 2 * this.#length);
    return this.#length - length;
  }

  #count(path: Path): void {
    if (--this.#valuesLeft < 0) throw errorAt(path, "too many default values or union branches to try");
  }
}

function child(parent: Path, key: string | number, inDefault = parent.inDefault): Path {
  return { parent, key, depth: parent.depth + 1, inDefault };
}

function unexpected(type: AvroType, value: Json, path: Path): Mismatch {
  return { path, describe: () => `expected ${describeExpected(type)}, but found ${describeValue(value)}` };
}

function invalid(value: Json, problem: string, path: Path): Mismatch {
  return { path, isSpecific: true, describe: () => `${describeValue(value)} ${problem}` };
}

/** Returns why a value that has the right JSON type would be stored as another value. */
function findLoss({ kind }: AvroType, value: Json): string | undefined {
  if (kind === "string") return typeof value === "string" && LONE_SURROGATE.test(value) ? NOT_UTF8 : undefined;
  if ((kind !== "float" && kind !== "double") || !(value instanceof JsonNumber)) return undefined;
  const number = kind === "float" ? parseFloat32(value.text) : Number(value.text);
  const isOutside = number === 0 ? /^[-0.]*[1-9]/.test(value.text) : !Number.isFinite(number);
  return isOutside ? `is outside the range of a ${kind}, and would be stored as ${number}` : undefined;
}

function describeExpected(type: AvroType): string {
  const logical = logicalTypeOf(type);
  if (logical !== undefined) return `${logical.name} (${type.kind})`;
  if (type.kind === "enum") return `one of ${abbreviate(type.symbols.join(", "))}`;
  if (type.kind === "bytes") return "bytes (a string of characters up to U+00FF)";
  return type.kind === "fixed" ? `a string of ${type.size} characters up to U+00FF` : describeType(type);
}

function describeValue(value: Json): string {
  if (isObject(value)) return "an object";
  if (isArray(value)) return "an array";
  return abbreviate(value instanceof JsonNumber ? value.text : JSON.stringify(value));
}

function errorAt(last: Path, message: string): InvalidDataError {
  let text = "";
  for (let path = last; path.parent !== undefined; path = path.parent) {
    const key = abbreviate(String(path.key));
    text =
      (/^[\p{L}_][\p{L}\d_]*$/u.test(key)
        ? `.${key}`
        : `[${typeof path.key === "number" ? key : JSON.stringify(key)}]`) + text;
  }
  return new InvalidDataError(`$${text}${last.inDefault ? " (default value)" : ""}: ${message}`);
}
