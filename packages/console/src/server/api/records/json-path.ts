/** Selects values in parsed JSON. A path is a text of steps separated by dots, because a name may contain dots too. */
import { RequestError } from "../api-request.ts";
import { foldCase } from "./text-pattern.ts";

const BRACKETS = /\[(?:(\d+|\*)|"([^"]*)"|'([^']*)')\]/g;
/** Precedes the type name in a union's wrapper. No decoded name has it, because it is a lone surrogate. */
const UNION_MARK = "\ud800";

/**
 * Converts a JSONPath to steps.
 *
 * @throws RequestError if it has unsupported syntax. Without a leading `$`, such characters are part of a name.
 */
export function parsePath(path: string): string {
  if (/^\$[.[]/.test(path) && /\.\.|[[\]]/.test(path.replace(BRACKETS, ".name"))) {
    const supported = 'use only names, [0], [*] and ["name"], as in $.items[*].sku';
    throw new RequestError(400, `the JSON path ${path} is not supported; ${supported}`);
  }
  return foldCase(path.replace(BRACKETS, ".$1$2$3").replace(/^\$?\./, ""));
}

/** Distinguishes the wrappers of Avro unions, which start at the given indexes, from other objects with one member. */
export function markUnions(json: string, unions: readonly number[]): string {
  const cuts = unions.map((index) => index + '{"'.length);
  return [0, ...cuts].map((from, at) => json.slice(from, cuts[at])).join(UNION_MARK);
}

/** Returns the values at any of the paths. A path may omit array indexes and the type names of unions. */
export function valuesAt(node: unknown, paths: readonly string[]): unknown[] {
  if (typeof node !== "object" || node === null || paths.length === 0) return [];
  const withoutIndex = Array.isArray(node) ? paths.filter((path) => !/^(\d+|\*)(\.|$)/.test(path)) : [];
  return Object.entries(node).flatMap(([key, value]) => {
    const isUnion = key.startsWith(UNION_MARK);
    const names = isUnion ? [foldCase(key.slice(1))] : [foldCase(key), "*"];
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
