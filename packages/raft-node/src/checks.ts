import { inspect } from "node:util";

/** Describes a caller's value in an error. */
export function show(value: unknown): string {
  return inspect(value, { depth: 0, maxStringLength: 80, breakLength: Number.POSITIVE_INFINITY });
}

/** @throws TypeError unless `value` is an object with only these keys. A misspelled option must not be ignored. */
export function checkKeys(value: object, what: string, keys: readonly string[]): void {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new TypeError(
      `${what} must be an object, not ${Array.isArray(value) ? "an array" : `of type ${typeof value}`}`,
    );
  }
  for (const key of Object.keys(value)) {
    if (!keys.includes(key)) throw new TypeError(`unknown option ${show(key)}; ${what} are ${keys.join(", ")}`);
  }
}

/** @throws TypeError unless `directory` is a path. */
export function checkDirectory(directory: string): void {
  if (typeof directory === "string" && directory !== "") return;
  throw new TypeError(`directory must be a path, not ${show(directory)}`);
}

/** @throws RangeError unless `value` is a number of at least `least`. */
export function positive(value: number, name: string, least = 1): number {
  if (typeof value === "number" && value >= least) return value;
  throw new RangeError(`${name} must be a number of at least ${least}, not ${show(value)}`);
}

/** @throws TypeError unless `value` is a boolean or undefined. The string "false" would otherwise count as true. */
export function flag(value: boolean | undefined, name: string): boolean {
  if (value === undefined || typeof value === "boolean") return value === true;
  throw new TypeError(`${name} must be true or false, not ${show(value)}`);
}
