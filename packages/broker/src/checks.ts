/** Checks for the values that a caller of the public API passes. Each throws a `TypeError` that names the value. */
import { isSimilar } from "@chronik/diagnostics";
import { describeValue, isBytes } from "@chronik/wal/internal";

/** @throws TypeError if the value is invalid. */
export type Check = (value: unknown, name: string) => void;

/** A check for every member of a type, so that the compiler requires one for a new member. */
export type Checks<Type> = { readonly [Name in keyof Type]-?: Check };

type Members = Readonly<Record<string, unknown>>;

export const INT32_MAX = 0x7fff_ffff;

export function mismatch(name: string, expected: string, value: unknown, advice?: string): TypeError {
  return new TypeError(`${name} must be ${expected}, but it is ${describeValue(value)}${advice ? `; ${advice}` : ""}`);
}

export function rule(expected: string, holds: (value: never) => boolean): Check {
  return (value, name) => {
    if (!holds(value as never)) throw mismatch(name, expected, value);
  };
}

/** For a value that must not appear in the error. */
export function secret(expected: string, holds: (value: never) => boolean): Check {
  return (value, name) => {
    if (!holds(value as never)) throw new TypeError(`${name} must be ${expected}, but its type is ${typeof value}`);
  };
}

function numeric(expected: string, holds: (value: number) => boolean): Check {
  return (value, name) => {
    if (typeof value === "number" && holds(value)) return;
    const isConvertible = typeof value === "string" || typeof value === "bigint";
    throw mismatch(name, expected, value, isConvertible ? "convert it with Number()" : undefined);
  };
}

export function integer(min: number, max = Number.MAX_SAFE_INTEGER): Check {
  const expected = `an integer from ${min} to ${max === Number.MAX_SAFE_INTEGER ? "2^53 − 1" : max}`;
  return numeric(expected, (value) => Number.isInteger(value) && value >= min && value <= max);
}

/** Allows fractions and `Infinity`. */
export function atLeast(min: number): Check {
  return numeric(Number.isFinite(min) ? `a number of at least ${min}` : "a number", (value) => value >= min);
}

export function isPromise(value: unknown): boolean {
  return typeof (value as PromiseLike<unknown> | null | undefined)?.then === "function";
}

export const checkBoolean: Check = rule("true or false", (value) => typeof value === "boolean");
export const checkString: Check = rule("a string", (value) => typeof value === "string");
export const checkName: Check = rule("a non-empty string", (value) => typeof value === "string" && value !== "");
export const checkFunction: Check = rule("a function", (value) => typeof value === "function");
export const checkBytes: Check = secret("a Uint8Array or Buffer", isBytes);
export const checkNodeId: Check = integer(0, INT32_MAX);
export const checkPort: Check = integer(0, 65_535);
export const unchecked: Check = () => {};

export function checkObject(value: unknown, name: string): void {
  if (typeof value !== "object" || value === null || Array.isArray(value) || value instanceof Map) {
    throw mismatch(name, "an object", value);
  }
  if (isPromise(value)) throw mismatch(name, "an object", value, "await it first");
}

export function optional(check: Check): Check {
  return (value, name) => (value === undefined ? undefined : check(value, name));
}

export function nullable(check: Check): Check {
  return (value, name) => (value === null ? undefined : check(value, name));
}

/** For an optional option or port, in which `null` means the same as `undefined`. See {@link withoutNulls}. */
export function omissible(check: Check): Check {
  return optional(nullable(check));
}

/**
 * Replaces `null` with `undefined` in an object, and in its nested objects down to `depth`. Copies only what changes.
 *
 * @param kept The members in which `null` has a meaning of its own.
 */
export function withoutNulls<Type extends object>(object: Type, depth = 0, kept: readonly string[] = []): Type {
  let result = object;
  for (const [key, value] of Object.entries(object)) {
    if (kept.includes(key)) continue;
    const replaced = depth > 0 && isRecord(value) ? withoutNulls(value, depth - 1) : (value ?? undefined);
    if (!Object.is(replaced, value)) result = { ...result, [key]: replaced };
  }
  return result;
}

/** Whether a value is an object literal, from any realm. */
export function isRecord(value: unknown): value is object {
  return (
    typeof value === "object" &&
    value !== null &&
    Object.getPrototypeOf(Object.getPrototypeOf(value) ?? Object.prototype) === null
  );
}

export function oneOf(...choices: readonly string[]): Check {
  return rule(`one of ${choices.join(", ")}`, (value) => choices.includes(value));
}

export function arrayOf(check: Check): Check {
  return (value, name) => {
    if (!Array.isArray(value)) throw mismatch(name, "an array", value);
    for (const [index, element] of value.entries()) check(element, `${name}[${index}]`);
  };
}

export function setOf(check: Check): Check {
  return (value, name) => {
    const set = value as ReadonlySet<unknown> | undefined;
    if (typeof set?.has !== "function") throw mismatch(name, "a Set", value, "create it with new Set([…])");
    for (const element of set) check(element, `an element of ${name}`);
  };
}

export function mapOf(checkKey: Check, checkValue: Check): Check {
  return (value, name) => {
    const map = value as ReadonlyMap<unknown, unknown> | undefined;
    if (typeof map?.get !== "function")
      throw mismatch(name, "a Map", value, "create it with new Map([[key, value], …])");
    for (const [key, element] of map) {
      checkKey(key, `a key of ${name}`);
      checkValue(element, `${name}.get(${JSON.stringify(key)})`);
    }
  };
}

export function withMethods(...methods: readonly string[]): Check {
  return (value, name) => {
    const missing = methods.find((method) => typeof (value as Members | undefined)?.[method] !== "function");
    if (missing === undefined) return;
    throw mismatch(
      name,
      `an object with the method ${missing}`,
      value,
      isPromise(value) ? "await it first" : undefined,
    );
  };
}

/** Checks the members of an object. Unknown ones are allowed. */
export function members<Type>(checks: Checks<Type>): Check {
  const entries = Object.entries<Check>(checks);
  return (value, name) => {
    checkObject(value, name);
    for (const [key, check] of entries) check((value as Members)[key], `${name}.${key}`);
  };
}

/** Like {@link members}, but also rejects misspelled names. */
export function settings<Type>(checks: Checks<Type>): Check {
  const checkMembers = members(checks);
  return (value, name) => {
    checkObject(value, name);
    checkSpelling(value as object, name, Object.keys(checks));
    checkMembers(value, name);
  };
}

/** Rejects a Kafka configuration name, and a property that resembles a known one that is not set. */
export function checkSpelling(value: object, name: string, known: readonly string[]): void {
  for (const [key, given] of Object.entries(value)) {
    if (given === undefined || known.includes(key)) continue;
    const meant = known.find((each) => Reflect.get(value, each) === undefined && isMisspelling(key, each));
    if (meant !== undefined) throw new TypeError(`${name} has the unknown property ${key}; did you mean ${meant}?`);
    if (key.includes(".")) {
      throw new TypeError(`${name} has the unknown property ${key}; Kafka's configuration names do not apply here`);
    }
  }
}

function isMisspelling(given: string, name: string): boolean {
  // Short names tolerate no typo, but a missed one in `acls` would leave the broker open. "acks" is a Kafka term.
  return name === "acls" && given !== "acks" ? isSimilar(given, name, 1) : isSimilar(given, name);
}
