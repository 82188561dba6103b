/**
 * Validates a value. `@cfworker/json-schema` checks the bounds of one value at a time and never receives a subschema or
 * a pattern: it would run patterns on a backtracking engine, and follow references without a limit on the work.
 */
import { type SchemaObject as LibrarySchema, validate as validateWithLibrary } from "@cfworker/json-schema";
import { InvalidSchemaError } from "../format.ts";
import { isArray, isObject, type Json, JsonNumber, type JsonObject } from "../json-text.ts";
import { LIMITS } from "../limits.ts";
import type { Spend } from "./budget.ts";
import type { Matches } from "./pattern.ts";
import { type Assertions, propertySchemas, type Schema, SIZE_KEYWORDS, typeNames } from "./schema.ts";
import { abbreviate, appendPointer, canonicalText, kindOf, quote } from "./values.ts";

/** Each level of data may pass through several references and combinations. */
const MAX_DEPTH = 5 * LIMITS.depth;
const CHARACTERS_PER_STEP = 100;

export interface Violation {
  /** The JSON Pointer of the value. */
  readonly path: string;
  readonly problem: string;
}

/** The names or indexes that a schema has evaluated, for `unevaluatedProperties` and `unevaluatedItems`. */
type Evaluated = Set<string | number>;

/** Validation has reached a `$ref` without a target, or one that keeps leading to further references. */
export class BrokenReferenceError extends InvalidSchemaError {}

/** Tests divisibility in decimal arithmetic, in which 0.3 is a multiple of 0.1. */
export function isMultiple(value: JsonNumber, divisor: JsonNumber): boolean {
  // Both numbers are rounded to doubles first, so the result can be wrong for those with more than 15 digits.
  return checkWithLibrary(Number(value.text), { multipleOf: Number(divisor.text) }) === undefined;
}

export class Validator {
  readonly #spend: Spend;
  readonly #matches: Matches;
  #depth = 0;

  constructor(spend: Spend, matches: Matches) {
    this.#spend = spend;
    this.#matches = matches;
  }

  /**
   * Returns the first violation, if there is one.
   *
   * @throws InvalidSchemaError if the schema cannot be evaluated for this value.
   */
  findViolation(schema: Schema, value: Json): Violation | undefined {
    this.#depth = 0;
    return this.#check(schema, value, "");
  }

  /** If the value is valid, adds its evaluated members to `outer`. */
  #check(schema: Schema, value: Json, path: string, outer?: Evaluated): Violation | undefined {
    if (schema.unresolved !== undefined) throw new BrokenReferenceError(`${schema.path}: ${schema.unresolved}`);
    const problem = this.#checkAssertions(schema.assertions, value);
    if (problem !== undefined) return { path, problem };
    if (++this.#depth > MAX_DEPTH) throw new BrokenReferenceError(`subschemas are nested more than ${MAX_DEPTH} deep`);
    const evaluated: Evaluated = new Set();
    let violation = this.#checkCombinations(schema, value, path, evaluated);
    if (isObject(value)) violation ??= this.#checkObject(schema, value, path, evaluated);
    if (isArray(value)) violation ??= this.#checkArray(schema, value, path, evaluated);
    this.#depth--;
    if (!violation && outer) for (const key of evaluated) outer.add(key);
    return violation;
  }

  #checkAssertions(assertions: Assertions, value: Json): string | undefined {
    const { kinds, values, pattern, required = [] } = assertions;
    const text = value instanceof JsonNumber ? value.text : typeof value === "string" ? value : "";
    this.#spend(1 + text.length / CHARACTERS_PER_STEP);
    if (kinds?.length === 0) return "the schema allows no value here";
    if (kinds && !kinds.includes(kindOf(value))) {
      return `expected ${typeNames(kinds).join(" or ")}, but found ${typeNames([kindOf(value)])}`;
    }
    if (values && !values.has(this.#canonicalText(value))) return `${quote(value)} is not allowed by enum or const`;
    if (value instanceof JsonNumber) return checkNumber(assertions, value);
    if (typeof value === "string") {
      const { minLength = 0, maxLength = Infinity } = assertions;
      const problem = checkWithLibrary(value, { minLength, maxLength });
      if (problem !== undefined || pattern === undefined || this.#matches(pattern, value)) return problem;
      return `${quote(value)} does not match the pattern ${quote(pattern)}`;
    }
    if (isArray(value)) {
      this.#spend(value.length);
      if (assertions.uniqueItems && new Set(value.map((item) => this.#canonicalText(item))).size < value.length) {
        return "the items are not unique";
      }
      return checkSize(assertions, "array", value.length);
    }
    if (!isObject(value)) return undefined;
    this.#spend(value.size);
    const missing = required.find((name) => !value.has(name));
    if (missing !== undefined) return `the required property ${quote(missing)} is missing`;
    return checkSize(assertions, "object", value.size);
  }

  #canonicalText(value: Json): string {
    const text = canonicalText(value);
    this.#spend(text.length / 10);
    return text;
  }

  #checkCombinations(schema: Schema, value: Json, path: string, evaluated: Evaluated): Violation | undefined {
    for (const part of schema.allOf ?? []) {
      const violation = this.#check(part, value, path, evaluated);
      if (violation) return violation;
    }
    for (const keyword of ["anyOf", "oneOf"] as const) {
      const results = schema[keyword]?.map((branch) => this.#check(branch, value, path, evaluated));
      if (!results) continue;
      if (results.length === 0) return { path, problem: `${keyword} has no alternatives` };
      const violations = results.filter((result) => result !== undefined);
      const matches = results.length - violations.length;
      if (matches > 1 && keyword === "oneOf") return { path, problem: `matches ${matches} alternatives of oneOf` };
      if (matches > 0) continue;
      // The alternative that failed deepest in the value is most likely the intended one.
      const deepest = violations.reduce((a, b) => (b.path.length > a.path.length ? b : a));
      if (deepest.path !== path) return deepest;
      const problems = abbreviate(violations.map(({ problem }) => problem).join("; "));
      return { path, problem: `matches no alternative of ${keyword} (${problems})` };
    }
    if (schema.not && !this.#check(schema.not, value, path)) {
      return { path, problem: `matches the excluded schema ${schema.not.path}` };
    }
    const branch = schema.if && (this.#check(schema.if, value, path, evaluated) ? schema.else : schema.then);
    return branch && this.#check(branch, value, path, evaluated);
  }

  #checkObject(schema: Schema, value: JsonObject, path: string, evaluated: Evaluated): Violation | undefined {
    this.#spend(schema.dependencies?.length ?? 0);
    for (const [name, dependency] of schema.dependencies ?? []) {
      const violation = value.has(name) && this.#check(dependency, value, path, evaluated);
      if (violation) return violation;
    }
    for (const [name, member] of value) {
      const memberPath = appendPointer(path, name);
      const invalidName = schema.propertyNames && this.#check(schema.propertyNames, name, memberPath);
      if (invalidName) return { path: memberPath, problem: `invalid property name: ${invalidName.problem}` };
      const subschemas = propertySchemas(schema, name, this.#matches);
      if (subschemas.length === 0 && schema.unevaluatedProperties && !evaluated.has(name)) {
        subschemas.push(schema.unevaluatedProperties);
      }
      for (const subschema of subschemas) {
        const violation = this.#check(subschema, member, memberPath);
        if (violation) return violation;
        evaluated.add(name);
      }
    }
    return undefined;
  }

  #checkArray(schema: Schema, value: readonly Json[], path: string, evaluated: Evaluated): Violation | undefined {
    let contained = 0;
    for (const [index, item] of value.entries()) {
      const itemPath = `${path}/${index}`;
      if (schema.contains && !this.#check(schema.contains, item, itemPath)) {
        contained++;
        evaluated.add(index);
      }
      const subschema =
        schema.prefixItems?.[index] ?? schema.items ?? (evaluated.has(index) ? undefined : schema.unevaluatedItems);
      if (!subschema) continue;
      const violation = this.#check(subschema, item, itemPath);
      if (violation) return violation;
      evaluated.add(index);
    }
    const { minContains = 1, maxContains = Infinity } = schema.assertions;
    if (!schema.contains || (contained >= minContains && contained <= maxContains)) return undefined;
    const expected = contained < minContains ? `at least ${minContains}` : `at most ${maxContains}`;
    return { path, problem: `${expected} of the items must match ${schema.contains.path}, but ${contained} do` };
  }
}

function checkNumber({ minimum, maximum, multipleOf }: Assertions, value: JsonNumber): string | undefined {
  const bounds: LibrarySchema = {};
  if (minimum) bounds[minimum.exclusive ? "exclusiveMinimum" : "minimum"] = Number(minimum.value.text);
  if (maximum) bounds[maximum.exclusive ? "exclusiveMaximum" : "maximum"] = Number(maximum.value.text);
  if (multipleOf) bounds.multipleOf = Number(multipleOf.text);
  return checkWithLibrary(Number(value.text), bounds);
}

function checkSize(assertions: Assertions, kind: "array" | "object", size: number): string | undefined {
  const [min, max] = SIZE_KEYWORDS[kind];
  const keyword = size < (assertions[min] ?? 0) ? min : size > (assertions[max] ?? Infinity) ? max : undefined;
  return keyword && `the ${kind} has size ${size}, but ${keyword} is ${assertions[keyword]}`;
}

function checkWithLibrary(value: number | string, bounds: LibrarySchema): string | undefined {
  const keyword = validateWithLibrary(value, bounds).errors[0]?.keyword;
  return keyword && `${typeof value === "string" ? quote(value) : value} violates ${keyword} ${bounds[keyword]}`;
}
