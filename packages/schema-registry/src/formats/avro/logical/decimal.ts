/** Converts between decimal text and the bytes of the logical types `decimal` and `big-decimal`, without rounding. */
import { Buffer } from "node:buffer";
import type { DecimalType, Problem } from "./logical-type.ts";

/** Converting a big integer takes more than linear time, and a short exponent can stand for any number of digits. */
const MAX_DIGITS = 1000;
/** The size of the largest integer with {@link MAX_DIGITS} digits. */
const MAX_BYTES = 416;
const NUMBER = /^([+-]?)(\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?$/;
const NOT_A_NUMBER: Problem = { problem: "is not a decimal such as 12.34" };
const TOO_LONG: Problem = { problem: `has more than ${MAX_DIGITS} digits` };

/** @param size The size of the fixed type, if it is one. */
export function encodeDecimal(text: string, { precision, scale }: DecimalType, size?: number): Buffer | Problem {
  const number = parse(text);
  if (number === undefined) return NOT_A_NUMBER;
  let { digits } = number;
  const zeros = digits === "" ? 0 : scale - number.scale;
  if (zeros < 0 && /[^0]/.test(digits.slice(zeros))) {
    return { problem: `has more than ${scale} digits after the point; round it to the decimal's scale` };
  }
  if (digits.length + zeros > precision) {
    return { problem: `has more than ${precision - scale} digits before the point, the most that the decimal allows` };
  }
  if (digits.length + zeros > MAX_DIGITS) return TOO_LONG;
  if (size !== undefined && size > MAX_BYTES) return { problem: `would be padded to more than ${MAX_BYTES} bytes` };
  digits = zeros < 0 ? digits.slice(0, zeros) : digits + "0".repeat(zeros);
  return toBytes(BigInt(`${number.sign}0${digits}`), size);
}

/** Returns undefined if the bytes are empty or too many. */
export function decodeDecimal(bytes: Buffer, scale: number): string | undefined {
  if (bytes.length === 0 || bytes.length > MAX_BYTES) return undefined;
  const unscaled = BigInt.asIntN(8 * bytes.length, BigInt(`0x${bytes.toString("hex")}`));
  if (scale === 0) return String(unscaled);
  if (scale < 0 || scale > MAX_DIGITS) return `${unscaled}e${-scale}`;
  const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, "0");
  return `${unscaled < 0n ? "-" : ""}${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
}

/** A `big-decimal` is an unscaled value as Avro `bytes`, followed by its scale as an Avro `int`. */
export function encodeBigDecimal(text: string): Buffer | Problem {
  const number = parse(text);
  if (number === undefined) return NOT_A_NUMBER;
  if (number.digits.length > MAX_DIGITS) return TOO_LONG;
  if (Math.abs(number.scale) >= 2 ** 31) return { problem: "has an exponent that does not fit in 32 bits" };
  const unscaled = toBytes(BigInt(`${number.sign}0${number.digits}`));
  return Buffer.concat([writeInt(unscaled.length), unscaled, writeInt(number.scale)]);
}

/** Returns undefined if the bytes are malformed. */
export function decodeBigDecimal(bytes: Buffer): string | undefined {
  const length = readInt(bytes, 0);
  if (length === undefined || length.value < 0) return undefined;
  const scale = readInt(bytes, length.end + length.value);
  if (scale?.end !== bytes.length) return undefined;
  return decodeDecimal(bytes.subarray(length.end, length.end + length.value), scale.value);
}

/** Whether the bytes of a decimal have more digits than its precision. */
export function exceedsPrecision(bytes: Buffer, { precision }: DecimalType): boolean {
  return (decodeDecimal(bytes, 0) ?? "").replace("-", "").length > precision;
}

/** `digits` has no leading zeros, so it is empty for zero. */
function parse(text: string): { sign: string; digits: string; scale: number } | undefined {
  const [, sign, whole, fraction = "", exponent = "0"] = NUMBER.exec(text) ?? [];
  if (sign === undefined) return undefined;
  return { sign, digits: `${whole}${fraction}`.replace(/^0+/, ""), scale: fraction.length - Number(exponent) };
}

/** Returns the big-endian two's complement, by default in as few bytes as possible. */
function toBytes(value: bigint, size?: number): Buffer {
  const length = size ?? Math.floor((value < 0n ? ~value : value).toString(2).length / 8) + 1;
  const hex = BigInt.asUintN(8 * length, value).toString(16);
  return Buffer.from(hex.padStart(2 * length, "0"), "hex");
}

function writeInt(value: number): Buffer {
  const bytes: number[] = [];
  let rest = ((value << 1) ^ (value >> 31)) >>> 0;
  for (; rest > 0x7f; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

function readInt(bytes: Buffer, start: number): { value: number; end: number } | undefined {
  let zigzag = 0;
  for (const [index, byte] of bytes.subarray(start, start + 5).entries()) {
    zigzag += (byte & 0x7f) * 128 ** index;
    if (byte < 0x80 && zigzag < 2 ** 32) return { value: (zigzag >>> 1) ^ -(zigzag & 1), end: start + index + 1 };
  }
  return undefined;
}
