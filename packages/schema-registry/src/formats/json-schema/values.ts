/** Exact comparison of JSON values, and their description in messages. */
import { isArray, isObject, type Json, JsonNumber, printJson } from "../json-text.ts";

/** Disjoint kinds of values. The type `number` consists of `integer` and `fraction`. */
export const KINDS = ["null", "boolean", "integer", "fraction", "string", "array", "object"] as const;
export type Kind = (typeof KINDS)[number];

/** The number `sign * 0.digits * 10^exponent`. The digits have no leading or trailing zeros. */
interface Decimal {
  readonly sign: number;
  readonly digits: string;
  readonly exponent: number;
}

function toDecimal({ text }: JsonNumber): Decimal {
  const [, minus, whole = "", fraction = "", exponent = "0"] = /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text)!;
  const digits = whole + fraction;
  const start = digits.search(/[1-9]/);
  if (start < 0) return { sign: 0, digits: "", exponent: 0 };
  let end = digits.length;
  while (digits[end - 1] === "0") end--;
  return { sign: minus ? -1 : 1, digits: digits.slice(start, end), exponent: whole.length - start + Number(exponent) };
}

/** Returns a negative number if `a < b`, a positive number if `a > b`, and otherwise zero. */
export function compareNumbers(a: JsonNumber, b: JsonNumber): number {
  const x = toDecimal(a);
  const y = toDecimal(b);
  if (x.sign !== y.sign) return x.sign - y.sign;
  return x.sign * (x.exponent - y.exponent || compareText(x.digits, y.digits));
}

export function compareText(a: string, b: string): number {
  return a < b ? -1 : Number(a > b);
}

export function kindOf(value: Json): Kind {
  if (value === null) return "null";
  if (value instanceof JsonNumber) {
    const { digits, exponent } = toDecimal(value);
    return digits.length <= exponent ? "integer" : "fraction";
  }
  return isArray(value) ? "array" : (typeof value as Kind);
}

/** Returns a text that two values share if JSON Schema considers them equal, such as `1` and `1.0`. */
export function canonicalText(value: Json): string {
  if (value instanceof JsonNumber) {
    const { sign, digits, exponent } = toDecimal(value);
    return `${sign < 0 ? "-" : ""}0.${digits}e${exponent}`;
  }
  if (isArray(value)) return `[${value.map(canonicalText).join()}]`;
  if (!isObject(value)) return JSON.stringify(value);
  const members = Array.from(value, ([name, member]) => `${JSON.stringify(name)}:${canonicalText(member)}`);
  return `{${members.sort().join()}}`;
}

export function appendPointer(path: string, key: string): string {
  return `${path}/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`;
}

/** Shortens text for an error message. */
export function abbreviate(text: string): string {
  return text.length > 100 ? `${text.slice(0, 100)}...` : text;
}

/** Prints a value for an error message. */
export function quote(value: Json): string {
  return abbreviate(printJson(typeof value === "string" ? abbreviate(value) : value));
}
