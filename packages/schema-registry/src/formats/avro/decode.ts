/** Converts Avro's binary encoding to its JSON encoding. */
import { Buffer, isUtf8 } from "node:buffer";
import { shortestFloat } from "../float.ts";
import { type DecodeOptions, describeRepeatedKey, InvalidDataError, type OnLoss, rejectLoss } from "../format.ts";
import { LIMITS } from "../limits.ts";
import { toReadable } from "./logical/convert.ts";
import { unitOf } from "./logical/logical-type.ts";
import { type AvroType, type CollectionType, type RecordType, typeName } from "./types.ts";
import { MAX_OUTPUT, maxValues } from "./values.ts";

export function decode(type: AvroType, payload: Uint8Array, options: DecodeOptions = {}): string {
  return new Decoder(payload, options).decode(type);
}

class Decoder {
  readonly #bytes: Buffer;
  readonly #logicalTypes: boolean;
  readonly #onUnion: DecodeOptions["onUnion"];
  readonly #onUnit: DecodeOptions["onUnit"];
  readonly #onLoss: OnLoss;
  /** The enclosing field names, with null for an array or a map. */
  readonly #path: (string | null)[] = [];
  #offset = 0;
  #output = "";
  #values = 0;

  constructor(payload: Uint8Array, { logicalTypes = false, onUnion, onUnit, onLoss = rejectLoss }: DecodeOptions) {
    this.#onLoss = onLoss;
    this.#onUnit = onUnit;
    this.#onUnion = onUnion;
    this.#logicalTypes = logicalTypes;
    this.#bytes = Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength);
  }

  decode(type: AvroType): string {
    // Confluent's serializers write no length if the bytes are the whole payload.
    if (type.kind === "bytes") this.#emit(this.#binary(type, this.#bytes.length));
    else this.#value(type, 0);
    if (this.#offset < this.#bytes.length) this.#fail("unexpected bytes after the end of the value");
    return this.#output;
  }

  #value(type: AvroType, depth: number): void {
    if (depth > LIMITS.depth) this.#fail(`the value is nested more than ${LIMITS.depth} levels deep`);
    this.#checkValuesLeft(1);
    this.#values++;
    if (type.kind === "record") this.#record(type, depth);
    else if ("element" in type) this.#collection(type, depth);
    else if (type.kind === "union") this.#branch(this.#select(type.branches, "union branch"), depth);
    else this.#emit(this.#scalar(type));
  }

  #checkValuesLeft(count: number): void {
    if (this.#values + count > maxValues(this.#bytes.length)) this.#fail("too many values for the size of the payload");
  }

  #record(type: RecordType, depth: number): void {
    let separator = "";
    this.#emit("{");
    for (const field of type.fields.values()) {
      this.#emit(`${separator}${JSON.stringify(field.name)}:`);
      this.#path.push(field.name);
      this.#value(field.type, depth + 1);
      this.#path.pop();
      separator = ",";
    }
    this.#emit("}");
  }

  #collection({ kind, element }: CollectionType, depth: number): void {
    let separator = "";
    this.#emit(kind === "array" ? "[" : "{");
    const keys = kind === "array" ? undefined : new Set<string>();
    for (let count = Number(this.#integer(64)); count !== 0; count = Number(this.#integer(64))) {
      // A negative count is followed by the size of the block in bytes.
      if (count < 0) this.#integer(64);
      this.#checkValuesLeft(Math.abs(count));
      for (let left = Math.abs(count); left > 0; left--) {
        this.#emit(keys ? `${separator}${this.#key(keys)}:` : separator);
        this.#path.push(null);
        this.#value(element, depth + 1);
        this.#path.pop();
        separator = ",";
      }
    }
    this.#emit(kind === "array" ? "]" : "}");
  }

  /** Reads the key of a map entry. A repeated key is a loss, because JSON parsers keep only one of its values. */
  #key(seen: Set<string>): string {
    const key = this.#string();
    if (seen.has(key)) this.#onLoss(describeRepeatedKey(JSON.parse(key), `the map ${this.#pathText()}`));
    seen.add(key);
    return key;
  }

  #branch(type: AvroType, depth: number): void {
    if (type.kind === "null") {
      this.#emit("null");
      return;
    }
    this.#onUnion?.(this.#output.length);
    this.#emit(`{${JSON.stringify(typeName(type))}:`);
    this.#value(type, depth + 1);
    this.#emit("}");
  }

  #scalar(type: AvroType): string {
    switch (type.kind) {
      case "boolean": {
        const byte = this.#bytes[this.#advance(1)]!;
        return byte > 1 ? this.#fail(`invalid boolean ${byte}`) : String(byte === 1);
      }
      case "int":
      case "long": {
        const integer = this.#integer(type.kind === "int" ? 32 : 64);
        return this.#readable(type, integer) ?? String(integer);
      }
      case "float":
        return printFloat(shortestFloat(this.#bytes.readFloatLE(this.#advance(4))));
      case "double":
        return printFloat(this.#bytes.readDoubleLE(this.#advance(8)));
      case "string":
        return this.#string();
      case "bytes":
        return this.#binary(type);
      case "fixed":
        return this.#binary(type, type.size);
      case "enum":
        return JSON.stringify(this.#select(type.symbols, "enum symbol"));
      default:
        return "null";
    }
  }

  #binary(type: AvroType, length?: number): string {
    const bytes = this.#slice(length);
    return this.#readable(type, bytes) ?? JSON.stringify(bytes.toString("latin1"));
  }

  #readable(type: AvroType, value: bigint | Buffer): string | undefined {
    const readable = this.#logicalTypes ? toReadable(type, value) : undefined;
    const unit = readable === undefined && this.#onUnit ? unitOf(type) : undefined;
    if (unit) this.#onUnit!(this.#pathText(), unit);
    return readable;
  }

  #pathText(): string {
    return `$${this.#path.map((name) => (name === null ? "[]" : `.${name}`)).join("")}`;
  }

  #string(): string {
    const bytes = this.#slice();
    return isUtf8(bytes) ? JSON.stringify(bytes.toString()) : this.#fail("a string is not valid UTF-8");
  }

  #slice(length = Number(this.#integer(64))): Buffer {
    if (length < 0) this.#fail(`negative length ${length}`);
    return this.#bytes.subarray(this.#advance(length), this.#offset);
  }

  #select<Item>(items: readonly Item[], what: string): Item {
    const index = Number(this.#integer(32));
    return items[index] ?? this.#fail(`there is no ${what} with index ${index}`);
  }

  /** Reads a variable-length zigzag integer. */
  #integer(bits: 32 | 64): bigint {
    let value = 0n;
    for (let shift = 0; shift < bits; shift += 7) {
      const byte = this.#bytes[this.#advance(1)]!;
      value |= BigInt(byte & 0x7f) << BigInt(shift);
      if (byte < 0x80 && BigInt.asUintN(bits, value) === value) return (value >> 1n) ^ -(value & 1n);
    }
    return this.#fail(`an integer has more than ${bits} bits`);
  }

  /** Consumes bytes and returns the offset of the first one. */
  #advance(length: number): number {
    if (length > this.#bytes.length - this.#offset) this.#fail("unexpected end of the payload");
    this.#offset += length;
    return this.#offset - length;
  }

  #emit(text: string): void {
    if (this.#output.length + text.length > MAX_OUTPUT) this.#fail(`the JSON is longer than ${MAX_OUTPUT} characters`);
    this.#output += text;
  }

  #fail(message: string): never {
    throw new InvalidDataError(`invalid Avro data at byte ${this.#offset}: ${message}`);
  }
}

function printFloat(value: number): string {
  if (Object.is(value, -0)) return "-0.0";
  return Number.isFinite(value) ? String(value) : `"${value}"`;
}
