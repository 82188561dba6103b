/** Checks for the values that a caller passes. Each throws a {@link TransportError} with the code `invalidOptions`. */

import { inspect, types } from "node:util";
import { isSimilar } from "@chronik/diagnostics";
import { INT32_MAX } from "./checks.ts";
import { TransportError } from "./errors.ts";

export function invalid(message: string): TransportError {
  return new TransportError("invalidOptions", message);
}

/** Returns the error for a value that is not what `expected` describes. Must not be used for secrets. */
export function mismatch(name: string, expected: string, value: unknown, advice?: string): TransportError {
  return invalid(`${name} must be ${expected}, but it is ${describe(value)}${advice ? `; ${advice}` : ""}`);
}

/** Shows only the class of an object, because its contents may be large or secret. */
function describe(value: unknown): string {
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return inspect(value, { maxStringLength: 64 });
  return `an object of type ${Object.prototype.toString.call(value).slice("[object ".length, -1)}`;
}

export function checkInteger(value: unknown, name: string, min = 0, max = Number.MAX_SAFE_INTEGER): void {
  if (Number.isInteger(value) && (value as number) >= min && (value as number) <= max) return;
  const range = `from ${min} to ${max === Number.MAX_SAFE_INTEGER ? "2^53 − 1" : max}`;
  const isConvertible = typeof value === "string" || typeof value === "bigint";
  throw mismatch(name, `an integer ${range}`, value, isConvertible ? "convert it with Number()" : undefined);
}

export function checkNodeId(value: unknown, name: string): void {
  checkInteger(value, name, 0, INT32_MAX);
}

export function checkBoolean(value: unknown, name: string): void {
  if (typeof value !== "boolean") throw mismatch(name, "true or false", value);
}

export function checkFunction(value: unknown, name: string): void {
  if (typeof value !== "function") throw mismatch(name, "a function", value);
}

export function checkObject(value: unknown, name: string): void {
  if (typeof value !== "object" || value === null) throw mismatch(name, "an object", value);
  if (isPromise(value)) throw mismatch(name, "an object", value, "await it first");
}

export function checkMethods(value: unknown, name: string, methods: readonly string[]): void {
  for (const method of methods) {
    if (typeof (value as Record<string, unknown> | null | undefined)?.[method] === "function") continue;
    throw mismatch(name, `an object with the method ${method}`, value, isPromise(value) ? "await it first" : undefined);
  }
}

export function checkBytes(value: unknown, name: string): void {
  // In Jest's sandbox, a Buffer is from another realm and fails `instanceof`.
  if (value instanceof Uint8Array || types.isUint8Array(value)) return;
  // A string may be confidential data.
  if (typeof value !== "string") throw mismatch(name, "a Uint8Array or Buffer", value);
  throw invalid(`${name} must be a Uint8Array or Buffer, but it is a string; encode it with Buffer.from()`);
}

export function isPromise(value: unknown): boolean {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === "function";
}

/** Also for short names, because an ignored misspelling of `judge` would skip the caller's certificate check. */
const TYPOS_MAX = 2;

/**
 * Rejects a property that resembles a known one that is not set. Other unknown properties are allowed.
 *
 * @param keys The properties to check.
 */
export function checkSpelling(value: object, name: string, known: readonly string[], keys = Object.keys(value)): void {
  for (const key of keys) {
    if (known.includes(key) || Reflect.get(value, key) === undefined) continue;
    const meant = known.find((each) => Reflect.get(value, each) === undefined && isSimilar(key, each, TYPOS_MAX));
    if (meant !== undefined) throw invalid(`${name} has the unknown property ${key}; did you mean ${meant}?`);
  }
}
