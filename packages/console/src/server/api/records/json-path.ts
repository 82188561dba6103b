/** Selects values in parsed JSON by a subset of JSONPath. */
import { randomBytes } from "node:crypto";
import { RequestError } from "../api-request.ts";
import { foldCase } from "./text-pattern.ts";

const BRACKETS = /\[(?:(\d+|\*)|"([^"]*)"|'([^']*)')\]/g;
/** Matches one step of a path, such as `[0]`, `["name"]` or `.name`. */
const STEP = new RegExp(`${BRACKETS.source}|(.(?:(?!${BRACKETS.source})[^.])*)`, "gs");
/** Each member of an object is compared with up to this many remainders of the path. */
const STEPS_MAX = 32;
/** Precedes the type name in a union's wrapper. JSON can express any name, so it is one that no producer can guess. */
const UNION_MARK = foldCase(randomBytes(6).toString("hex"));

interface Step {
  /** Consecutive steps of the kinds `name` and `index` also match one member whose name contains dots. */
  readonly kind: "name" | "index" | "quoted" | "any";
  /** Case-folded. */
  readonly name: string;
}

/**
 * Converts a JSONPath to steps. Without a leading `$`, unsupported syntax is part of a name.
 *
 * @throws RequestError if it is too long or has unsupported syntax.
 */
export function parsePath(path: string): readonly Step[] {
  if (/^\$[.[]/.test(path) && /\.\.|[[\]]/.test(path.replace(BRACKETS, ".name"))) {
    const supported = 'use only names, [0], [*] and ["name"], as in $.items[*].sku';
    throw new RequestError(400, `the JSON path ${path} is not supported; ${supported}`);
  }
  const steps: Step[] = [];
  for (const [, index, double, single, plain] of foldCase(path)
    .replace(/^\$(?=[.[])/, "")
    .matchAll(STEP)) {
    const name = index ?? plain?.replace(/^\./, "");
    if (name === undefined) steps.push({ kind: "quoted", name: (double ?? single)! });
    else steps.push({ kind: name === "*" ? "any" : /^\d+$/.test(name) ? "index" : "name", name });
    if (steps.length > STEPS_MAX) throw new RequestError(400, `a JSON path can have at most ${STEPS_MAX} steps`);
  }
  return steps.length > 0 ? steps : [{ kind: "name", name: "" }];
}

/** Distinguishes the wrappers of Avro unions, which start at the given indexes, from other objects with one member. */
export function markUnions(json: string, unions: readonly number[]): string {
  const cuts = unions.map((index) => index + '{"'.length);
  return [0, ...cuts].map((from, at) => json.slice(from, cuts[at])).join(UNION_MARK);
}

/**
 * Returns the values at a path, which may omit array indexes and the type names of unions.
 *
 * @param starts The indexes of the steps that can match a member of this node.
 */
export function valuesAt(node: unknown, steps: readonly Step[], starts: readonly number[] = [0]): unknown[] {
  if (typeof node !== "object" || node === null || starts.length === 0) return [];
  const isName = (at: number): boolean => steps[at]!.kind === "name" || steps[at]!.kind === "quoted";
  const withoutIndex = Array.isArray(node) ? starts.filter(isName) : [];
  return Object.entries(node).flatMap(([key, value]) => {
    const isUnion = key.startsWith(UNION_MARK);
    const name = foldCase(isUnion ? key.slice(UNION_MARK.length) : key);
    // All remainders of the path descend together, so that each value is visited once.
    const next = new Set(isUnion ? starts : Array.isArray(value) ? [] : withoutIndex);
    for (const start of starts) {
      const end = isUnion && steps[start]!.kind === "any" ? null : matchName(name, steps, start);
      if (end !== null) next.add(end);
    }
    const isSelected = next.delete(steps.length);
    const below = valuesAt(value, steps, [...next]);
    return isSelected ? [value, ...below] : below;
  });
}

/** Returns the index after the steps that match a member's name, or null if they do not match. */
function matchName(name: string, steps: readonly Step[], start: number): number | null {
  if (steps[start]!.kind === "any" || steps[start]!.name === name) return start + 1;
  for (let at = start, position = 0; at < steps.length; at++) {
    const step = steps[at]!;
    if (step.kind === "quoted" || step.kind === "any" || !name.startsWith(step.name, position)) break;
    position += step.name.length;
    if (position === name.length) return at + 1;
    if (name[position++] !== ".") break;
  }
  return null;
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
