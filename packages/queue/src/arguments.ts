/** Checks of arguments and options. Each throws a `TypeError` that names the value and shows what it was. */
import { inspect } from "node:util";
import { SCHEDULE_LIMITS } from "@chronik/kafka-protocol/internal";

export const INT32_MAX = 2 ** 31 - 1;

export function invalid(what: string, expected: string, value: unknown): TypeError {
  const shown = inspect(value, { depth: -1, maxStringLength: 60, breakLength: Number.POSITIVE_INFINITY });
  return new TypeError(`${what} must be ${expected}, but is ${shown}`);
}

/** Whether a value is an object with properties, as opposed to an array, a `Map`, a `Date` or a promise. */
export function isRecord(value: unknown): value is object {
  const tag = Object.prototype.toString.call(value);
  return tag === "[object Object]" || tag === "[object Module]";
}

/** @param extra The arguments after the last one that `call` has. */
export function checkNoMoreArguments(call: string, extra: readonly unknown[]): void {
  if (extra.some((value) => value !== undefined)) throw new TypeError(`too many arguments; the call is ${call}`);
}

/**
 * Returns whether `close` must force. As a listener, it receives a signal's name, an exit code, an event or an error,
 * none of which does. A value that the caller may have meant as `true` is rejected.
 */
export function checkForce(force: unknown): boolean {
  if (!isRecord(force)) {
    if (force === "true") throw invalid("the argument of close(force)", "true or false", force);
    return force === true;
  }
  const { force: value = false } = force as { force?: unknown };
  const isPlain = (force.constructor?.name ?? "Object") === "Object";
  if (typeof value === "boolean" && !(isPlain && Object.keys(force).some((name) => name !== "force"))) return value;
  throw new TypeError("the argument of close(force) must be true or false, or { force: true or false }");
}

export function checkInteger(what: string, value: unknown, min: number, max = INT32_MAX): number {
  if (typeof value === "number" && Number.isInteger(value) && value >= min && value <= max) return value;
  throw invalid(what, `an integer from ${min} to ${max}`, value);
}

/** Returns whole milliseconds. A fraction, as random jitter has, is rounded up. */
export function checkDuration(what: string, value: unknown, min = 0): number {
  if (typeof value === "number" && value >= min && value <= SCHEDULE_LIMITS.durationMsMax) return Math.ceil(value);
  throw invalid(what, `a number of milliseconds from ${min} to ten years`, value);
}

export function checkText(what: string, value: unknown): string {
  // UTF-8 cannot encode an unpaired surrogate, so different strings would be stored as the same one.
  if (typeof value === "string" && value !== "" && !/\p{Surrogate}/u.test(value)) return value;
  throw invalid(what, "a non-empty, well-formed string", value);
}

/** The broker rejects other characters too, but its error does not always say which ones are allowed. */
export function checkTopicCharacters(topic: string): string {
  if (/^[a-zA-Z0-9._-]+$/.test(topic)) return topic;
  throw invalid("the name of a queue", 'made of ASCII letters, digits, ".", "_" and "-"', topic);
}

/** Checks the id of a job or a schedule. */
export function checkId(what: string, value: unknown): string {
  const id = checkText(what, value);
  if (fitsIdHeader(id)) return id;
  throw invalid(what, `at most ${SCHEDULE_LIMITS.idBytesMax} bytes long`, value);
}

/** Checks the id of an existing job. That of an occurrence is its schedule's id and a time, so it can be longer. */
export function checkJobId(what: string, value: unknown): string {
  const id = checkText(what, value);
  return fitsIdHeader(id.replace(/[:@]\d{1,16}$/, "")) ? id : checkId(what, id);
}

export function fitsIdHeader(id: string): boolean {
  return Buffer.byteLength(id) <= SCHEDULE_LIMITS.idBytesMax;
}
