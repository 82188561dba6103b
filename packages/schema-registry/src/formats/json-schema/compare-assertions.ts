/** Compares the keywords that contain no subschema. The writer's data satisfies all of the writer's schemas. */
import { JsonNumber } from "../json-text.ts";
import { type Bound, closedProperties, isFalse, type Schema, SIZE_KEYWORDS, typeNames } from "./schema.ts";
import { isMultiple } from "./validate.ts";
import { compareNumbers, type Kind, kindOf, quote } from "./values.ts";

const ONE = new JsonNumber("1");

/** Yields the reader's assertions that may fail for the writer's values, which are of the given kinds. */
export function* compareAssertions(
  reader: Schema,
  writer: readonly Schema[],
  kinds: readonly Kind[],
): Generator<string> {
  const own = reader.assertions;
  const theirs = writer.map(({ assertions }) => assertions);
  const rejected = kinds.filter((kind) => own.kinds?.includes(kind) === false);
  if (rejected.length > 0) yield `the writer allows type ${typeNames(rejected).join(", ")}, but the reader does not`;
  if (own.values) yield "the reader allows only the values in enum or const, but the writer allows others";

  if (kinds.includes("integer") || kinds.includes("fraction")) {
    const integers = !kinds.includes("fraction");
    for (const [keyword, direction] of [
      ["minimum", 1],
      ["maximum", -1],
    ] as const) {
      const bound = own[keyword];
      if (!bound || theirs.some((other) => implies(other[keyword], bound, direction, integers))) continue;
      const limit = `${bound.exclusive ? "exclusive " : ""}${keyword} of ${quote(bound.value)}`;
      yield `the reader has a new or tighter ${limit}`;
    }
    const { multipleOf } = own;
    const steps = [...theirs.flatMap((other) => other.multipleOf ?? []), ...(integers ? [ONE] : [])];
    if (multipleOf && !steps.some((step) => compareNumbers(step, multipleOf) === 0 || isMultiple(step, multipleOf))) {
      yield `the reader requires a multiple of ${quote(multipleOf)}, but the writer allows other numbers`;
    }
  }

  for (const kind of ["string", "array", "object"] as const) {
    if (!kinds.includes(kind)) continue;
    const [min, max] = SIZE_KEYWORDS[kind];
    const [least, most] = sizeRange(writer, kind);
    if (least < (own[min] ?? 0)) yield `the reader has a new or tighter ${min} of ${own[min]}`;
    if (most > (own[max] ?? Infinity)) yield `the reader has a new or tighter ${max} of ${own[max]}`;
  }
  const source = own.pattern;
  if (source !== undefined && kinds.includes("string") && !theirs.some(({ pattern }) => pattern === source)) {
    yield `the reader has a new or changed pattern ${quote(source)}`;
  }
  if (own.uniqueItems && kinds.includes("array") && !theirs.some(({ uniqueItems }) => uniqueItems)) {
    if (sizeRange(writer, "array")[1] > 1) yield "the reader requires unique items, but the writer does not";
  }
}

/** Returns bounds on the size of the writer's strings, arrays or objects. */
export function sizeRange(writer: readonly Schema[], kind: keyof typeof SIZE_KEYWORDS): [number, number] {
  const [min, max] = SIZE_KEYWORDS[kind];
  let least = 0;
  let most = Infinity;
  for (const part of writer) {
    const { assertions, items, prefixItems } = part;
    least = Math.max(least, assertions[min] ?? 0, kind === "object" ? (assertions.required?.length ?? 0) : 0);
    most = Math.min(most, assertions[max] ?? Infinity);
    if (kind === "array" && isFalse(items)) most = Math.min(most, prefixItems?.length ?? 0);
    if (kind === "object") most = Math.min(most, closedProperties(part)?.size ?? Infinity);
  }
  return [least, most];
}

/** Returns whether `bound` is at least as tight as `other`. `direction` is 1 for lower and -1 for upper bounds. */
function implies(bound: Bound | undefined, other: Bound, direction: number, integers: boolean): boolean {
  if (!bound) return false;
  let { value, exclusive } = bound;
  // An integer that is greater than 0 is at least 1.
  const next = Number(value.text) + direction;
  if (integers && exclusive && kindOf(value) === "integer" && Math.abs(next) < Number.MAX_SAFE_INTEGER) {
    [value, exclusive] = [new JsonNumber(String(next)), false];
  }
  const order = direction * compareNumbers(value, other.value);
  return order > 0 || (order === 0 && (exclusive || !other.exclusive));
}
