/**
 * Reads the members of a JSON object. Like Confluent's registry, each function converts between scalar types, and
 * returns undefined for null.
 */
import { RegistryError } from "../errors.ts";

/** The highest schema id and version number. */
export const MAX_INT32 = 2 ** 31 - 1;

export type Fields = Readonly<Record<string, unknown>>;

export function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function isIntFrom(minimum: number, value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= minimum && (value as number) <= MAX_INT32;
}

/** Returns undefined unless the text is a 32-bit integer. */
export function parseInt32(text: string): number | undefined {
  return /^[+-]?\d+$/.test(text) && isIntFrom(-MAX_INT32 - 1, Number(text)) ? Number(text) : undefined;
}

export function readString(value: unknown, name: string): string | undefined {
  if (value === undefined || value === null) return undefined;
  if (typeof value === "object") throw wrongType(name, "a string");
  return String(value);
}

export function readInteger(value: unknown, name: string): number | undefined {
  const text = readString(typeof value === "number" ? Math.trunc(value) : value, name)?.trim();
  if (!text) return undefined;
  const integer = parseInt32(text);
  if (integer === undefined) throw wrongType(name, "a 32-bit integer");
  return integer;
}

export function readBoolean(value: unknown, name: string): boolean | undefined {
  if (Number.isInteger(value)) return value !== 0;
  const text = readString(value, name)?.trim().toLowerCase();
  if (!text) return undefined;
  if (text !== "true" && text !== "false") throw wrongType(name, "a boolean");
  return text === "true";
}

export function readObject(value: unknown, name: string): Fields | undefined {
  if (value === undefined || value === null) return undefined;
  if (!isFields(value)) throw wrongType(name, "an object");
  return value;
}

/** Returns an empty array for null. */
export function readArray(value: unknown, name: string): readonly unknown[] {
  if (value === undefined || value === null) return [];
  if (!Array.isArray(value)) throw wrongType(name, "an array");
  return value;
}

/** Removes the members that are undefined. */
export function withoutUndefined<T extends object>(object: T): { [K in keyof T]?: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(object).filter(([, value]) => value !== undefined)) as object;
}

export function wrongType(name: string, expected: string): RegistryError {
  return new RegistryError("badRequest", `"${name}" must be ${expected}`);
}
