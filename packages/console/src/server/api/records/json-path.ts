/** Selects values in parsed JSON. A path is a text of steps separated by dots, because a name may contain dots too. */
import { randomBytes } from "node:crypto";
import { RequestError } from "../api-request.ts";
import { foldCase } from "./text-pattern.ts";

const BRACKETS = /\[(?:(\d+|\*)|"([^"]*)"|'([^']*)')\]/g;
/** Each member of an object is compared with up to this many remainders of the path. */
const STEPS_MAX = 32;
/** Precedes the type name in a union's wrapper. JSON can express any name, so it is one that no producer can guess. */
const UNION_MARK = foldCase(randomBytes(6).toString("hex"));
/** Stand for an unquoted `*` and a quoted dot. */
const [ANY_NAME, DOT] = [`${UNION_MARK}*`, `${UNION_MARK}:`];

/**
 * Converts a JSONPath to steps.
 *
 * @throws RequestError if it is too long or has unsupported syntax. Without a leading `$`, such characters are part of a name.
 */
export function parsePath(path: string): string {
  if (/^\$[.[]/.test(path) && /\.\.|[[\]]/.test(path.replace(BRACKETS, ".name"))) {
    const supported = 'use only names, [0], [*] and ["name"], as in $.items[*].sku';
    throw new RequestError(400, `the JSON path ${path} is not supported; ${supported}`);
  }
  if (path.split(/[.[]/).length > STEPS_MAX)
    throw new RequestError(400, `a JSON path can have at most ${STEPS_MAX} steps`);
  // Quoted names are marked until the wildcards have been found.
  const steps = path
    .replace(BRACKETS, (_, index?: string, double?: string, single?: string) => {
      const name = double ?? single;
      return `.${name === undefined ? index : UNION_MARK + name.replaceAll(".", DOT)}`;
    })
    .replace(/^\$?\./, "")
    .split(".")
    .map((step) => (step === "*" ? ANY_NAME : step.startsWith(UNION_MARK) ? step.slice(UNION_MARK.length) : step));
  return foldCase(steps.join("."));
}

/** Distinguishes the wrappers of Avro unions, which start at the given indexes, from other objects with one member. */
export function markUnions(json: string, unions: readonly number[]): string {
  const cuts = unions.map((index) => index + '{"'.length);
  return [0, ...cuts].map((from, at) => json.slice(from, cuts[at])).join(UNION_MARK);
}

/** Returns the values at any of the paths. A path may omit array indexes and the type names of unions. */
export function valuesAt(node: unknown, paths: readonly string[]): unknown[] {
  if (typeof node !== "object" || node === null || paths.length === 0) return [];
  const withoutIndex = Array.isArray(node)
    ? paths.filter((path) => !/^\d+(\.|$)/.test(path) && !path.startsWith(ANY_NAME))
    : [];
  return Object.entries(node).flatMap(([key, value]) => {
    const isUnion = key.startsWith(UNION_MARK);
    const own = foldCase(isUnion ? key.slice(UNION_MARK.length) : key);
    const names = isUnion ? [own] : [own, ANY_NAME];
    if (own.includes(".")) names.push(own.replaceAll(".", DOT));
    // All remaining paths descend together, so that each value is visited once.
    const rest = new Set(isUnion ? paths : Array.isArray(value) ? [] : withoutIndex);
    for (const name of names) {
      for (const path of paths) if (path.startsWith(`${name}.`)) rest.add(path.slice(name.length + 1));
    }
    const below = valuesAt(value, [...rest]);
    return names.some((name) => paths.includes(name)) ? [value, ...below] : below;
  });
}

/** Returns the values to compare: the elements of an array or else the value itself, without wrappers of unions. */
export function scalarsOf(value: unknown): unknown[] {
  return [unwrap(value)].flat().map(unwrap);
}

function unwrap(value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  const [key] = Object.keys(value);
  return key?.startsWith(UNION_MARK) ? Object.values(value)[0] : value;
}
