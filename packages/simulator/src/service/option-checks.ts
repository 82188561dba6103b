/** Checks the values of options. Each function throws a `TypeError` that names the option. */

import { inspect } from "node:util";
import { nearestName } from "@chronik/diagnostics";

export function checkNames(path: string, options: object, known: readonly string[]): void {
  expect(isObject(options), path, `an object with ${known.join(", ")}`, options);
  const unknown = Object.keys(options).find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const meant = nearestName(unknown, known);
  const advice = meant === undefined ? `expected ${known.join(", ")}` : `did you mean ${meant}?`;
  throw new TypeError(`unknown option ${unknown} in ${path}; ${advice}`);
}

export function positive(path: string, value: unknown): number {
  expect(Number.isSafeInteger(value) && (value as number) > 0, path, "a positive integer", value);
  return value as number;
}

export function isList(value: unknown): value is readonly unknown[] {
  return Array.isArray(value);
}

export function isObject(value: unknown): boolean {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function expect(isValid: boolean, path: string, expected: string, value: unknown): void {
  if (!isValid) throw new TypeError(`${path} must be ${expected}, but is ${inspect(value, { depth: 0 })}`);
}
