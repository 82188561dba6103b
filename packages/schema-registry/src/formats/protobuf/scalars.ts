/** Converts scalar values between the wire format and JSON, in which 64-bit integers are strings. */
import { Buffer, isUtf8 } from "node:buffer";
import { type DescEnum, ScalarType } from "@bufbuild/protobuf";
import { type BinaryReader, type BinaryWriter, base64Decode, WireType } from "@bufbuild/protobuf/wire";
import { type Json, JsonNumber } from "../json-text.ts";
import { normalizeNumber } from "./literals.ts";
import { NULL_VALUE } from "./well-known.ts";

export type Scalar = string | number | bigint | boolean | Uint8Array;

const DECIMAL = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:[eE][+-]?\d+)?$/;

/** The methods of the reader and the writer are named after the types. */
type Method = Lowercase<keyof typeof ScalarType>;

function methodOf(type: ScalarType): Method {
  return ScalarType[type].toLowerCase() as Method;
}

export function wireTypeOf(type: ScalarType): WireType {
  if (type === ScalarType.STRING || type === ScalarType.BYTES) return WireType.LengthDelimited;
  if (type === ScalarType.FLOAT || type === ScalarType.FIXED32 || type === ScalarType.SFIXED32) return WireType.Bit32;
  if (type === ScalarType.DOUBLE || type === ScalarType.FIXED64 || type === ScalarType.SFIXED64) return WireType.Bit64;
  return WireType.Varint;
}

/** @param onLoss Called with what the value lacks, if the type cannot hold what was written. */
export function readScalar(reader: BinaryReader, type: ScalarType, onLoss: (part: string) => void): Scalar {
  if (type === ScalarType.STRING) {
    const bytes = reader.bytes();
    if (!isUtf8(bytes)) onLoss("the invalid UTF-8");
    // Unlike a TextDecoder, this keeps a byte order mark.
    return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
  }
  const start = reader.pos;
  const value = reader[methodOf(type)]();
  // One byte fits every type except bool.
  if (wireTypeOf(type) === WireType.Varint && (reader.pos > start + 1 || value === true)) {
    reader.pos = start;
    if (!fits(reader.skip(WireType.Varint), type)) onLoss("the high bits");
  }
  return value;
}

function fits(varint: Uint8Array, type: ScalarType): boolean {
  const value = varint.reduceRight((sum, byte) => (sum << 7n) | BigInt(byte & 0x7f), 0n);
  if (type === ScalarType.BOOL) return value <= 1n;
  if (ScalarType[type].endsWith("64")) return value < 2n ** 64n;
  // Writers extend the sign of a 32-bit integer to 64 bits, which adds no information.
  return value < 2n ** 32n || (type !== ScalarType.SINT32 && value >> 31n === 2n ** 33n - 1n);
}

export function writeScalar(writer: BinaryWriter, type: ScalarType, value: Scalar): void {
  writer[methodOf(type)](value as never);
}

/** Whether a field without presence omits the value. Negative zero is not omitted. */
export function isZero(value: Scalar): boolean {
  return value instanceof Uint8Array ? value.length === 0 : typeof value === "number" ? Object.is(value, 0) : !value;
}

export function printScalar(value: Scalar): string {
  if (value instanceof Uint8Array) return `"${value.toBase64()}"`;
  if (typeof value === "bigint" || (typeof value === "number" && !Number.isFinite(value))) return `"${value}"`;
  return Object.is(value, -0) ? "-0.0" : JSON.stringify(value);
}

export function printEnum(type: DescEnum, number: number): string {
  return type.typeName === NULL_VALUE && number === 0 ? "null" : JSON.stringify(type.value[number]?.jsonName ?? number);
}

/** Returns `undefined` if the JSON is not a value of the type. */
export function parseScalar(type: ScalarType, json: Json): Scalar | undefined {
  const text = json instanceof JsonNumber ? json.text : json;
  if (type === ScalarType.BOOL)
    return json === true || json === "true" || (json === false || json === "false" ? false : undefined);
  if (type === ScalarType.STRING) return typeof json === "string" && !/\p{Surrogate}/u.test(json) ? json : undefined;
  if (type === ScalarType.BYTES) return typeof json === "string" ? parseBase64(json) : undefined;
  if (typeof text !== "string") return undefined;
  if (type === ScalarType.FLOAT || type === ScalarType.DOUBLE) {
    if (/^(NaN|-?Infinity)$/.test(text)) return Number(text);
    const value = type === ScalarType.FLOAT ? Math.fround(Number(text)) : Number(text);
    return Number.isFinite(value) && DECIMAL.test(text) ? value : undefined;
  }
  if (text.length > 100 || !DECIMAL.test(text)) return undefined;
  const digits = normalizeNumber(text.replace(/^\+?(-?)0*(?=\d)/, "$1"));
  if (!/^-?\d+$/.test(digits)) return undefined;
  const name = ScalarType[type];
  const bits = name.endsWith("64") ? 64 : 32;
  const value = BigInt(digits);
  if (value !== (/^[UF]/.test(name) ? BigInt.asUintN(bits, value) : BigInt.asIntN(bits, value))) return undefined;
  return bits === 64 ? value : Number(value);
}

const numbersByName = new WeakMap<DescEnum, Map<string, number>>();

/** Returns `undefined` if the JSON is not a value of the enum. */
export function parseEnum(type: DescEnum, json: Json): number | undefined {
  if (json === null) return type.typeName === NULL_VALUE ? 0 : undefined;
  const numbers = numbersByName.getOrInsertComputed(type, () => new Map(type.values.map((v) => [v.name, v.number])));
  const named = typeof json === "string" ? numbers.get(json) : undefined;
  const number = named ?? (parseScalar(ScalarType.INT32, json) as number | undefined);
  return number !== undefined && (type.open || type.value[number]) ? number : undefined;
}

/** Accepts the standard and the URL-safe alphabet, with or without padding and line breaks. */
function parseBase64(text: string): Uint8Array | undefined {
  // The decoder skips spaces and inner padding, so it would turn ordinary text into bytes.
  if (!/^[\w+/\r\n-]*(?:=[=\r\n]*)?$/.test(text)) return undefined;
  try {
    return base64Decode(text);
  } catch {
    return undefined;
  }
}
