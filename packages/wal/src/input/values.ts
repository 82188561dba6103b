/* Checks of arguments at the public boundary. They allocate nothing unless they fail, so hot paths can use them. */

export const UINT16_MAX = 0xffff;
export const UINT32_MAX = 0xffff_ffff;

const SHOWN_CHARACTERS_MAX = 40;

/** Describes a value for an error message. Objects are described by their type only. */
export function describe(value: unknown): string {
  if (typeof value === "string") {
    const shown = value.length > SHOWN_CHARACTERS_MAX ? `${value.slice(0, SHOWN_CHARACTERS_MAX)}…` : value;
    return `the string ${JSON.stringify(shown)}`;
  }
  if (typeof value === "bigint") return `the bigint ${value}n`;
  if (typeof value === "function") return "a function";
  if (typeof value !== "object" || value === null) return String(value);
  const type = Object.prototype.toString.call(value).slice("[object ".length, -1);
  if (type === "Promise") return "a Promise (is an await missing?)";
  return `${/^[AEIO]/.test(type) ? "an" : "a"} ${type}`;
}

/** Creates the error for a value that is not what `expected` describes. */
export function wrongType(name: string, expected: string, value: unknown): TypeError {
  return new TypeError(`${name} must be ${expected}, but it is ${describe(value)}`);
}

/** Like {@link wrongType}, but creates a `RangeError` if the value is a number. */
export function wrongNumber(name: string, expected: string, value: unknown): Error {
  const error = wrongType(name, expected, value);
  return typeof value === "number" ? new RangeError(error.message) : error;
}

/** Accepts every number except NaN. */
export function requireNumber(name: string, value: unknown): void {
  if (typeof value !== "number" || Number.isNaN(value)) throw wrongNumber(name, "a number", value);
}

/** Accepts integers and ±Infinity, for a value that is then compared with a range, such as the offsets of a log. */
export function requireInteger(name: string, value: unknown): void {
  if (typeof value !== "number" || Math.floor(value) !== value) throw wrongNumber(name, "an integer", value);
}

/** Accepts integers in `[min, max]`, for a value that is stored. */
export function requireIntegerIn(name: string, value: unknown, min: number, max = Number.MAX_SAFE_INTEGER): void {
  if (typeof value === "number" && Number.isInteger(value) && value >= min && value <= max) return;
  throw wrongNumber(name, `an integer from ${min} to ${max}`, value);
}

/** Whether a value is a `Uint8Array` or a `Buffer`. It may come from another realm, as it does under Jest. */
export function isBytes(value: unknown): value is Uint8Array {
  if (value instanceof Uint8Array) return true;
  return ArrayBuffer.isView(value) && (value as Uint8Array)[Symbol.toStringTag] === "Uint8Array";
}

export function requireBytes(name: string, value: unknown): void {
  if (!isBytes(value)) throw wrongType(name, "a Uint8Array", value);
}

export function requireString(name: string, value: unknown): void {
  if (typeof value !== "string") throw wrongType(name, "a string", value);
}

/** An empty path is usually a variable that is not set, and would refer to the root or the working directory. */
export function requirePath(name: string, value: unknown): void {
  if (typeof value !== "string" || value === "") throw wrongType(name, "a path in a non-empty string", value);
}

export function requireFunction(name: string, value: unknown): void {
  if (typeof value !== "function") throw wrongType(name, "a function", value);
}

export function requireArray(name: string, value: unknown): void {
  if (!Array.isArray(value)) throw wrongType(name, "an array", value);
}

/** Accepts objects other than arrays and promises. */
export function requireObject(name: string, value: unknown): void {
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  if (!isObject || typeof (value as PromiseLike<unknown>).then === "function") {
    throw wrongType(name, "an object", value);
  }
}

export function requireKey(key: { readonly topicId: string; readonly partition: number }): void {
  requireObject("the partition's key", key);
  requireString("topicId", key.topicId);
  requireInteger("partition", key.partition);
}
