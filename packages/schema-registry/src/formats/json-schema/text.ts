/** Prints a schema as Confluent's registry stores it. The text determines the schema's GUID. */
import { isArray, isObject, type Json, JsonNumber } from "../json-text.ts";
import { compareText } from "./values.ts";

export function printSchema(value: Json, isSorted: boolean): string {
  if (value instanceof JsonNumber) return printNumber(value);
  if (typeof value === "string") return printString(value);
  if (isArray(value)) return `[${value.map((item) => printSchema(item, isSorted)).join(",")}]`;
  if (!isObject(value)) return String(value);
  const names = isSorted ? [...value.keys()].sort(compareText) : [...value.keys()];
  return `{${names.map((name) => `${printString(name)}:${printSchema(value.get(name)!, isSorted)}`).join(",")}}`;
}

/** Prints a number as Java's `BigDecimal` does: with all its digits, and with an exponent only if it needs one. */
export function printNumber({ text }: JsonNumber): string {
  if (/^-?[1-9]\d*$/.test(text)) return text;
  const [, minus, whole, fraction = "", written = "0"] = /^(-?)(\d+)(?:\.(\d+))?(?:e(.+))?$/i.exec(text)!;
  const digits = (whole + fraction).replace(/^0+(?=\d)/, "");
  const sign = digits === "0" ? "" : minus;
  const scale = fraction.length - Number(written);
  const exponent = digits.length - 1 - scale;
  if (!Number.isSafeInteger(exponent)) return text;
  if (scale < 0 || exponent < -6) {
    const rest = digits.length > 1 ? `.${digits.slice(1)}` : "";
    return `${sign}${digits[0]}${rest}E${exponent < 0 ? "" : "+"}${exponent}`;
  }
  const padded = digits.padStart(scale + 1, "0");
  return scale === 0 ? sign + digits : `${sign}${padded.slice(0, -scale)}.${padded.slice(-scale)}`;
}

/** Prints a string with upper case digits in its escapes. */
function printString(text: string): string {
  const quoted = JSON.stringify(text);
  if (!quoted.includes("\\u")) return quoted;
  return quoted.replace(/\\(?:u(.{4})|.)/g, (all, digits?: string) => (digits ? `\\u${digits.toUpperCase()}` : all));
}
