/**
 * Converts between the readable JSON form of a logical type and its underlying type. The two forms have different JSON
 * types or lengths, so the encoder accepts both. The exception is a decimal in quotes, which could also be bytes.
 */
import { Buffer } from "node:buffer";
import type { EncodeOptions } from "../../format.ts";
import { isObject, type Json, JsonNumber, type JsonObject } from "../../json-text.ts";
import type { AvroType } from "../types.ts";
import { integerOf } from "../values.ts";
import { decodeBigDecimal, decodeDecimal, encodeBigDecimal, encodeDecimal, exceedsPrecision } from "./decimal.ts";
import { type LogicalType, logicalTypeOf, type Problem } from "./logical-type.ts";
import { decodeTemporal, encodeTemporal } from "./temporal.ts";

export type Mode = NonNullable<EncodeOptions["logicalTypes"]>;

const QUOTED_DECIMAL =
  "could be a decimal or its bytes; write a number without quotes, or pass --logical-types to read strings as " +
  "decimals, or --no-logical-types to read them as bytes";
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const NOT_A_UUID: Problem = { problem: 'is not a UUID such as "123e4567-e89b-12d3-a456-426614174000"' };
const DURATION_PARTS = ["months", "days", "milliseconds"];
const NOT_A_DURATION: Problem = {
  problem: 'is not a duration such as {"months": 1, "days": 2, "milliseconds": 3}, with integers from 0 to 4294967295',
};

/** Returns the readable form as JSON text, or undefined if there is none for this type or value. */
export function toReadable(type: AvroType, value: bigint | Buffer): string | undefined {
  const logical = logicalTypeOf(type);
  if (logical === undefined) return undefined;
  if (typeof value === "bigint") {
    const text = "digits" in logical ? decodeTemporal(value, logical) : undefined;
    return text && `"${text}"`;
  }
  if (logical.name === "decimal") return decodeDecimal(value, logical.scale);
  if (logical.name === "big-decimal") return decodeBigDecimal(value);
  if (logical.name === "uuid") return `"${value.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-")}"`;
  return `{${DURATION_PARTS.map((part, index) => `"${part}":${value.readUInt32LE(4 * index)}`).join(",")}}`;
}

/** Returns the value in Avro's JSON encoding, or undefined if it is not in a readable form and needs no conversion. */
export function fromReadable(type: AvroType, value: Json, mode: Mode): string | JsonNumber | Problem | undefined {
  const logical = logicalTypeOf(type);
  const result = logical === undefined ? checkInvalidDecimal(type, value, mode) : convert(type, logical, value, mode);
  if (typeof result === "bigint") return new JsonNumber(String(result));
  return Buffer.isBuffer(result) ? result.toString("latin1") : result;
}

function convert(
  type: AvroType,
  logical: LogicalType,
  value: Json,
  mode: Mode,
): string | bigint | Buffer | Problem | undefined {
  if ("digits" in logical) return typeof value === "string" ? encodeTemporal(value, logical) : undefined;
  if (logical.name === "uuid") return typeof value === "string" ? convertUuid(type, value, mode) : undefined;
  if (logical.name === "duration") {
    if (isObject(value)) return encodeDuration(value);
    return typeof value === "string" && !mayBeBytes(value, mode) ? NOT_A_DURATION : undefined;
  }
  if (typeof value === "string" && (mode === false || mode === "auto")) {
    const isTooLarge = (): boolean =>
      logical.name === "decimal" && exceedsPrecision(Buffer.from(value, "latin1"), logical);
    if (mode === false || (mayBeBytes(value, mode) && !isTooLarge())) return undefined;
    return { problem: QUOTED_DECIMAL };
  }
  const text = value instanceof JsonNumber ? value.text : value;
  if (typeof text !== "string") return undefined;
  if (logical.name !== "decimal") return encodeBigDecimal(text);
  return encodeDecimal(text, logical, type.kind === "fixed" ? type.size : undefined);
}

/** Avro ignores an invalid decimal type, but some consumers read its bytes as a number anyway. */
function checkInvalidDecimal(type: AvroType, value: Json, mode: Mode): Problem | undefined {
  if ((type.kind !== "bytes" && type.kind !== "fixed") || type.properties.get("logicalType") !== "decimal") {
    return undefined;
  }
  if (typeof value === "string" ? mayBeBytes(value, mode) : !(value instanceof JsonNumber)) return undefined;
  return { problem: "cannot be converted, because the decimal's precision or scale is invalid; correct the schema" };
}

function convertUuid(type: AvroType, text: string, mode: Mode): string | Buffer | Problem | undefined {
  if (type.kind === "string") {
    if (mode !== true) return undefined;
    return UUID.test(text) ? text.toLowerCase() : NOT_A_UUID;
  }
  if (UUID.test(text)) return Buffer.from(text.replaceAll("-", ""), "hex");
  return text.length === 16 && mayBeBytes(text, mode) ? undefined : NOT_A_UUID;
}

function encodeDuration(value: JsonObject): Buffer | Problem {
  const bytes = Buffer.alloc(12);
  for (const [part, member] of value) {
    const count = integerOf(member, "long");
    if (!DURATION_PARTS.includes(part) || count === undefined || count < 0n || count >= 2n ** 32n)
      return NOT_A_DURATION;
    bytes.writeUInt32LE(Number(count), 4 * DURATION_PARTS.indexOf(part));
  }
  return bytes;
}

/** Whether to read a string as bytes. With `"auto"`, that excludes what a person might type for an amount. */
function mayBeBytes(text: string, mode: Mode): boolean {
  if (mode !== "auto") return !mode;
  const typed = /\d/.test(text) ? /^[ -~\t\r\n\u00a0-\u00ff]*$/ : /^[ -~]*$/;
  return !typed.test(text) && !/[\u0100-\uffff]/.test(text);
}
